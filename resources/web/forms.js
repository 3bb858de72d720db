// The forms. A write replaces only versions that a result has shown, and stores what the fields show.

// The last result about the form's key, or null. Its `source` is the sibling that the Value field began with.
let held = null;
// What the form held before the user edited the key, or null.
let parked = null;
// The text that the page has last put into the Value field or stored from it, with its own line ends.
let settled = '';

// A textarea turns every line end into LF.
const asInField = text => text.replace(/\r\n?/g, '\n');
const hasTypedValue = () => write.value.value !== '' && write.value.value !== asInField(settled);
const hasTypedFacts = () => write.expiry.value.trim() !== '' || write.content_type.value.trim() !== '';
const hasInput = () => hasTypedValue() || hasTypedFacts();
const keepsSource = () => Boolean(held?.source) && write.value.value === asInField(held.source.value ?? '');
// Nobody has said which value is to replace the siblings.
const needsChoice = () => held?.siblings.length > 1 && !held.source && write.value.value === '';

// Gives each line of an edited text the line end that it had in the original. A new line gets that of its place.
function withLineEndsOf(original, text) {
  const parts = original.split(/(\r\n?|\n)/);
  const ends = parts.filter((_, index) => index % 2);
  const places = Map.groupBy(ends.keys(), index => parts[2 * index]);
  const lines = text.split('\n');
  const last = lines.pop();
  let place = -1;
  return lines.map(line => {
    place = places.get(line)?.shift() ?? place + 1;
    return line + (ends[place] ?? ends.at(-1) ?? '\n');
  }).join('') + last;
}

// Returns { context, replaced, hasExpired } for the clock in the field; nothing if no result has shown that clock.
function clockOfWrite() {
  const text = inOrder(write.vector_clock.value.replaceAll(/\d+&/g, '').split(/[\s,]+/).filter(entry => entry && !entry.endsWith(':0')));
  if (!text) // the context of an absent key covers only tombstones
    return { context: held?.siblings.length === 0 ? held.context : '', replaced: [] };
  const shown = shownClocks.get(`${text}\n${write.key.value}`);
  if (!shown)
    return undefined;
  const replaced = (held?.siblings ?? []).filter(({ dot }) => shown.clock[dot.split(':')[0]] >= Number(dot.split(':')[1]));
  const hasExpired = replaced.length > 0 && replaced.every(sibling => !secondsLeft(sibling.endsAt));
  return { context: hasExpired ? '' : shown.context, replaced, hasExpired };
}

// What a value keeps of the siblings that it replaces: the longest time left, unless one of them never expires,
// and the type of its source, or else the newest type.
function keptFacts(replaced = []) {
  const values = replaced.filter(sibling => !sibling.deleted);
  const seconds = secondsLeft(Math.max(...values.map(sibling => sibling.endsAt)));
  const ttl = Number.isFinite(seconds) ? seconds : 0;
  const isChosen = ({ type }) => type !== 'application/x-www-form-urlencoded'; // curl's default
  const typed = values.filter(({ type }) => type).sort((a, b) => isChosen(a) - isChosen(b) || a.written_ms - b.written_ms);
  const type = (held?.source ?? typed.at(-1))?.type ?? '';
  return { ttl, expiresMs: ttl && Math.max(...values.map(sibling => sibling.expires_ms)),
           type: keepsSource() ? type : type.split('; content-encoding=')[0] }; // typed text has no coding
}

// The facts that a write gives its value. An empty field keeps its fact.
function factsOfWrite(replaced) {
  const kept = keptFacts(replaced);
  const expiry = write.expiry.value.trim().toLowerCase();
  const type = write.content_type.value.trim();
  return { ttl: expiry === 'never' ? 0 : expiry ? parseTtl(expiry) : kept.ttl,
           expiresMs: expiry ? 0 : kept.expiresMs,
           type: type.toLowerCase() === 'none' ? '' : type || kept.type };
}

// Gives the form the key and the clock of a result, and the value of `source` unless it keeps its own.
function carry(found, keepsValue, source = found.siblings.length === 1 ? found.siblings[0] : undefined) {
  if (write.key.value !== found.key)
    show(write, []);
  held = { ...found, source: source?.deleted ? undefined : source };
  parked = null;
  settled = source?.value ?? '';
  write.key.value = found.key;
  write.vector_clock.value = found.clockText;
  if (!keepsValue)
    write.value.value = settled;
}

function choose(found, sibling) {
  if (hasTypedValue() && !confirm('Discard the value that you have typed?'))
    return;
  carry(found, false, sibling);
  write.querySelector('.refusal')?.remove();
  write.value.focus();
  announce();
}

function siblingsWords(siblings) {
  const [{ value, bytes, deleted }] = siblings;
  if (siblings.length > 1)
    return `${siblings.length} siblings`;
  if (!value)
    return deleted ? 'a delete' : bytes ? bytesWords(bytes) : 'an empty value';
  return `“${value.length > 18 ? `${value.slice(0, 18)}…` : value}”`;
}

// Returns what the write will do, and whether that deserves a warning.
function effect() {
  const { replaced, hasExpired } = clockOfWrite() ?? {};
  const { ttl, type } = factsOfWrite(replaced);
  if (Number.isNaN(ttl))
    return ['Writes nothing until the expiry is a time.'];
  if (!replaced)
    return ['Only reads the key, because no result has shown this clock.', true];
  if (!held && write.vector_clock.value.trim())
    return ['Replaces the versions that this clock covers.', true];
  if (!held)
    return [write.value.value ? 'Creates the key, or makes a conflict if it exists.' : 'Reads the key first, to keep its value.'];
  if (needsChoice())
    return ['A conflict: choose or type the value that replaces the siblings.', true];
  const isEmpty = !write.value.value && !held.source?.bytes;
  const noun = isEmpty ? 'an empty value' : `a ${mergingKind(type) ?? 'value'}`;
  const by = `${noun} that ${ttl ? `expires in ${ttlText(ttl)}` : 'never expires'}`;
  if (hasExpired || !held.siblings.length)
    return [`${hasExpired ? 'The value has expired. ' : ''}Creates the key with ${by}.`, hasExpired || isEmpty];
  if (!replaced.length)
    return [held.isStrict ? 'Writes nothing: a strict key needs its present clock.' : `Makes a conflict with ${siblingsWords(held.siblings)}.`, true];
  const kind = replaced.map(sibling => mergingKind(sibling.type)).find(Boolean);
  if (kind && !mergingKind(type))
    return [`Replaces the ${kind} by a plain value, which does not merge.`, true];
  const left = held.siblings.length - replaced.length;
  return [`Replaces ${siblingsWords(replaced)} by ${by}${left ? `, and leaves ${left}` : ''}.`, held.siblings.length > 1 || isEmpty];
}

// The node decides; this only keeps the form from offering a write that the node will refuse.
function whyNotWrite(key) {
  const writes = ({ role }) => role !== 'none' && role !== 'reader';
  const covers = grant => !key || key.startsWith(grant.prefix ?? '');
  if (!identity || writes(identity) || identity.grants?.some(grant => writes(grant) && covers(grant)))
    return '';
  return `${identity.user || 'An anonymous user'} may not write this. It needs the role writer, or a grant.`;
}

function announce() {
  const refusal = whyNotWrite(write.key.value);
  const [sentence, isRisky] = write.key.value && !refusal ? effect() : [refusal];
  for (const button of write.querySelectorAll(':scope > button'))
    button.disabled = refusal !== '' || Boolean(write.ariaBusy);
  if (refusal && !authorization)
    element('sign-in').hidden = false;
  setText(element('effect'), sentence);
  element('effect').className = isRisky ? 'warning' : 'secondary';
  const kept = keptFacts(clockOfWrite()?.replaced);
  element('second-client').hidden = !held?.siblings.length || held.isStrict || Boolean(mergingKind(kept.type));
  write.value.placeholder = held?.source?.bytes ? `${bytesWords(held.source.bytes)} (kept)` : '';
  write.expiry.placeholder = kept.ttl ? `in ${ttlText(kept.ttl)} (kept)` : held ? 'never' : '';
  write.content_type.placeholder = kept.type ? `${kept.type} (kept)` : held ? 'none' : '';
}

// A clock belongs to its key, and returns with it. All that the other fields show stays, and is written.
write.key.addEventListener('input', () => {
  if (held) {
    parked = { held, clock: write.vector_clock.value };
    write.vector_clock.value = '';
  }
  held = parked?.held.key === write.key.value ? parked.held : null;
  if (held)
    write.vector_clock.value = parked.clock;
});
write.addEventListener('input', announce);
// A new text for another key does not inherit the line ends of the old one.
write.value.addEventListener('beforeinput', ({ target }) => {
  if (!held && target.selectionEnd - target.selectionStart === target.value.length)
    settled = '';
});
// A user who may not see the cluster is not polled for, and may have got a grant meanwhile.
write.key.addEventListener('change', () => whyNotWrite(write.key.value) && look());
window.addEventListener('beforeunload', event => {
  if (hasInput())
    event.preventDefault();
});
write.addEventListener('reset', () => {
  held = parked = null;
  settled = '';
});
write.addEventListener('keydown', event => {
  if (event.key !== 'Enter' || event.isComposing)
    return;
  if (event.ctrlKey || event.metaKey)
    write.querySelector('button').click();
  else if (event.target === write.key)
    write.value.focus();
  else
    return;
  event.preventDefault();
});

function refuse(field, why) {
  write.querySelector('ul').prepend(made('li', 'failed refusal', `Nothing was written. ${why}`));
  field.focus();
}

// Reads the form's key into the form. Returns false if that fails, or if the user has named another key meanwhile.
async function lookUp(key) {
  let answer = await askAboutKey('kv', key, {});
  const r = write.write_quorum.value.trim();
  if (r && !('context' in answer) && Number(r) < answer.quorum?.needed)
    answer = await askAboutKey('kv', key, { r });
  const found = showResult(write, key, answer, false);
  if (!found)
    refuse(write.key, 'This write has to read the key first.');
  else if (write.key.value === key)
    carry(found, write.value.value !== '');
  return held?.key === key && Boolean(found);
}

// A write replaces only what a result has shown, and is empty only on purpose. Returns false if it cannot go on.
async function prepareWrite(key) {
  const typedClock = write.vector_clock.value.trim();
  const wasShown = Boolean(clockOfWrite());
  const isBlind = !held && !write.value.value;
  if ((!wasShown || isBlind || (!held && typedClock)) && !await lookUp(key))
    return false;
  if (typedClock)
    write.vector_clock.value = typedClock;
  if (!clockOfWrite())
    refuse(write.vector_clock, 'No result has shown this vector clock. Copy one from a result, or leave the field empty.');
  else if (!wasShown)
    refuse(write.vector_clock, 'Below is what the key holds. Write again to go on.');
  else if (needsChoice())
    refuse(write.value, 'Choose or type the value that replaces the siblings.');
  else if (isBlind && !held.source)
    refuse(write.value, 'Type a value, or write again to store an empty one.');
  else if (keepsSource() && !hasTypedFacts() && (isBlind || (held.siblings.length === 1 && mergingKind(held.source.type))))
    refuse(write.value, 'The key has a value, and you have typed no change.');
  else if (isBlind && !keepsSource())
    refuse(write.value, 'Below is what the key holds. Write again to replace it.');
  else
    return true;
  return false;
}

async function sendWrite(key, text, isSecondClient) {
  const { context, replaced, hasExpired } = isSecondClient ? { ...clockOfWrite(), context: '' } : clockOfWrite();
  const { ttl, expiresMs, type } = factsOfWrite(replaced);
  const parameters = { w: write.write_quorum.value.trim(), ttl_s: ttl, return: 'siblings' };
  // An assignment would undo the updates that others have made since the read.
  if (context && keepsSource() && held.siblings.length === 1 && mergingKind(type) && type === held.source.type)
    return askAboutKey('ttl', key, parameters, { method: ttl ? 'PUT' : 'DELETE' });
  const body = (keepsSource() && held.source.bytes) || new TextEncoder().encode(text);
  const put = (more, headers) => askAboutKey('kv', key, { ...parameters, ...more }, { method: 'PUT', body, headers: {
    'Content-Type': type || 'application/octet-stream', ...(expiresMs && { 'X-Ring-Expires-Ms': expiresMs }), ...headers } });
  if (context)
    return put({}, { 'X-Ring-Context': context });
  // A write without a context would replace the value of a strict key unseen. Only such a key refuses `sloppy`.
  const ifAbsent = { 'If-None-Match': '*' };
  const answer = await put({ sloppy: true }, hasExpired ? ifAbsent : {}); // another client may have renewed the value
  return answer.error === 'malformed' ? put({}, ifAbsent) : answer;
}

onSubmit(write, async (key, submitter) => {
  if (Number.isNaN(factsOfWrite().ttl))
    return refuse(write.expiry, 'An expiry is a time such as 90s, 10m, 2h or 7d, or “never”.');
  if (/[^ -~]/.test(write.content_type.value))
    return refuse(write.content_type, 'A content type has only ASCII characters.');
  if (!await prepareWrite(key))
    return;
  const text = withLineEndsOf(settled, write.value.value);
  const sentFacts = [write.expiry, write.content_type].map(field => [field, field.value]);
  show(write, [`Writing “${key}”…`]);
  const answer = await sendWrite(key, text, submitter === element('second-client'));
  if (answer.error === 'precondition_failed')
    answer.message = `${'version' in answer ? 'It is a strict key. ' : ''}The form had not seen ` +
      `${answer.siblings?.length ? 'the state below' : 'that the value is gone'}. Write again to go on.`;
  const found = showResult(write, key, answer, true);
  if (!answer.error) {
    settled = text;
    for (const [field] of sentFacts.filter(([field, sent]) => field.value === sent))
      field.value = '';
  }
  if (found && write.key.value === key)
    carry(found, answer.error ? write.value.value !== '' : hasTypedValue());
});

onSubmit(read, async key => {
  show(read, [`Reading “${key}”…`]);
  const found = showResult(read, key, await askAboutKey('kv', key, { r: read.read_quorum.value.trim() }), false);
  if (found && (write.key.value === key || !hasInput()))
    carry(found, hasTypedValue());
});

setInterval(tick, 1000);
look();
