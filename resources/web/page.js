'use strict';
const element = id => document.getElementById(id);

// ---- signing in -----------------------------------------------------------------------------------------

// Only in this page's memory: no cookie, no storage, no URL. So no other page can use it.
let authorization = '';
// The answer of whoami for these credentials; null while it is not known.
let identity = null;

async function ask(path, options = {}) {
  const sent = authorization;
  const answer = await fetch(path, { ...options, headers: { ...options.headers, ...(sent && { Authorization: sent }) } });
  if (answer.status === 401 && sent && sent === authorization) {
    signOut();
    show(element('sign-in'), ['The credentials have expired or were revoked. Sign in again.'], true);
  }
  return answer;
}

function signOut() {
  authorization = '';
  identity = null;
  element('account').hidden = true;
  for (const form of document.forms) {
    form.reset();
    show(form, []);
  }
  drafts.length = 0;
  askToSignIn();
}

function askToSignIn() {
  element('health').hidden = element('cluster').hidden = element('data').hidden = true;
  element('title').textContent = document.title = 'Ringmaster';
  element('availability').textContent = 'This node serves only its users.';
  offerSignIn();
}

function offerSignIn() {
  if (!element('sign-in').hidden)
    return;
  element('sign-in').hidden = false;
  element('sign-in').user.focus();
}

element('sign-out').addEventListener('click', () => {
  signOut();
  look(); // the node may serve clients without credentials too
});

element('sign-in').addEventListener('submit', async event => {
  event.preventDefault();
  const form = event.target;
  const user = form.user.value.trim();
  const pair = String.fromCharCode(...new TextEncoder().encode(`${user}:${form.secret.value}`));
  const tried = user ? `Basic ${btoa(pair)}` : `Bearer ${encodeURIComponent(form.secret.value.trim())}`;
  try {
    const answer = await fetch('api/v1/whoami', { headers: { Authorization: tried } });
    const body = await answer.json();
    if (!answer.ok)
      return show(form, [body.message], true);
    authorization = tried;
    identity = body;
    announce();
    form.reset();
    show(form, []);
    form.hidden = true;
    element('user').textContent = body.role === 'none' ? body.user : `${body.user}, ${body.role}`;
    element('account').hidden = element('data').hidden = false;
    element('write').key.focus();
    look();
  } catch {
    show(form, ['The node does not answer.'], true);
  }
});

// ---- the ring and its members ---------------------------------------------------------------------------

const slots = 65536;
const hueOf = (name, index) => `var(--n${((parseInt((name.match(/\d+$/) || [index + 1])[0], 10) || 1) - 1) % 6})`;

// An arc from one slot to another, clockwise, on a circle of radius 84; a whole turn is two arcs.
function arc(from, to) {
  const at = slot => {
    const angle = slot / slots * 2 * Math.PI;
    return `${(84 * Math.sin(angle)).toFixed(2)} ${(-84 * Math.cos(angle)).toFixed(2)}`;
  };
  const half = from + (to - from) / 2;
  return `M${at(from)}A84 84 0 0 1 ${at(half)}A84 84 0 0 1 ${at(to)}`;
}

function drawRing(tokens, hues) {
  const paths = new Map();
  tokens.forEach((token, index) => {
    const before = index ? tokens[index - 1].slot : tokens[tokens.length - 1].slot - slots;
    paths.set(token.node, (paths.get(token.node) || '') + arc(before + 1, token.slot + 1));
  });
  element('ring').replaceChildren(...[...paths].map(([node, shape]) => {
    const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    path.setAttribute('d', shape);
    path.style.stroke = hues.get(node) || 'var(--secondary)';
    return path;
  }));
}

function rowOf(member, hue) {
  const row = document.createElement('tr');
  const isUp = member.reachable || member.observed === 'alive';
  row.className = isUp ? 'up' : 'down';
  const name = document.createElement('td');
  const mark = Object.assign(document.createElement('span'), { className: 'mark' });
  mark.style.color = hue;
  name.append(mark, Object.assign(document.createElement('span'), { className: 'name', textContent: member.name }));
  const seconds = Math.round(member.unreachable_ms / 1000);
  const state = isUp ? member.state : `${member.state}, ${member.observed} for ${seconds} s`;
  const texts = [state, member.keys.toLocaleString(), `${(100 * member.primary_slots / slots).toFixed(1)} %`];
  row.append(name, ...texts.map(text => Object.assign(document.createElement('td'), { textContent: text })));
  return row;
}

function showCluster(cluster, ring) {
  const hues = new Map(cluster.members.map((member, index) => [member.name, hueOf(member.name, index)]));
  document.title = `${cluster.cluster}: Ringmaster`;
  element('title').textContent = `${cluster.cluster}, seen from ${cluster.self}`;
  element('availability').textContent = cluster.availability;
  element('members').tBodies[0].replaceChildren(
    ...cluster.members.map(member => rowOf(member, hues.get(member.name))));
  drawRing(ring.tokens, hues);
  element('cluster').hidden = element('data').hidden = false;
}

// ---- the findings ---------------------------------------------------------------------------------------

function itemOf(finding) {
  const since = new Date(finding.since).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });
  const item = made('li', finding.severity);
  item.append(made('div', 'name', finding.title),
              made('div', 'facts', `${finding.planned ? 'planned' : finding.severity}, since ${since}`),
              made('div', 'secondary', [finding.effect, finding.remedy.advice].filter(Boolean).join(' ')));
  return item;
}

let shownFindings = '';

// health: null if the node gives no list, as one of an earlier release behind the same load balancer.
function showHealth(health) {
  element('health').hidden = !health;
  const content = JSON.stringify({ ...health, time: null, observer: null });
  if (!health || content === shownFindings)
    return; // so selected text stays selected, and a screen reader is not told again
  shownFindings = content;
  element('verdict').textContent = health.verdict;
  element('verdict').className = health.status;
  element('findings').replaceChildren(...health.findings.map(itemOf));
  element('in-order').textContent = health.in_order;
}

// ---- looking at the cluster -----------------------------------------------------------------------------

let nextLook;

async function look() {
  const askedAs = authorization;
  try {
    const answer = await ask('api/v1/members');
    const body = await answer.json();
    const ring = answer.ok && await (await ask('api/v1/ring')).json();
    const findings = answer.ok && await ask('api/v1/findings?cached=true');
    const health = findings.ok ? await findings.json() : null;
    const caller = answer.status !== 401 && await (await ask('api/v1/whoami')).json();
    if (askedAs !== authorization)
      return; // the user has signed in or out meanwhile
    identity = caller.role ? caller : null;
    announce();
    showHealth(health);
    if (answer.ok)
      showCluster(body, ring);
    else if (answer.status === 401)
      askToSignIn();
    else if (answer.status === 403) {
      element('cluster').hidden = true;
      element('availability').textContent = 'You may use the keys of your grants, but not see the cluster.';
      return;
    } else
      element('availability').textContent = body.message;
  } catch {
    showHealth(null);
    element('availability').textContent = 'This node does not answer. Trying again…';
  }
  clearTimeout(nextLook);
  nextLook = setTimeout(look, document.hidden ? 10000 : 2000);
}

// ---- the facts of a value: expiry and content type ------------------------------------------------------

const secondsIn = { d: 86400, h: 3600, m: 60, s: 1 };

// "90", "10m" or "1h 30m" in seconds; NaN for any other text.
function parseTtl(text) {
  const parts = /^(?:(\d+) ?d ?)?(?:(\d+) ?h ?)?(?:(\d+) ?m(?:in)? ?)?(?:(\d+) ?s?)?$/.exec(text);
  const isAmbiguous = /\D\d+$/.test(text); // "1h 30"
  return !parts || isAmbiguous ? NaN
    : Object.values(secondsIn).reduce((sum, unit, index) => sum + unit * (parts[index + 1] ?? 0), 0) || NaN;
}

// The two largest units, rounded up as ringctl does: "59m 58s".
function ttlText(seconds) {
  const step = seconds >= secondsIn.d ? secondsIn.h : seconds >= secondsIn.h ? secondsIn.m : 1;
  seconds = Math.ceil(seconds / step) * step;
  const words = Object.entries(secondsIn).map(([letter, unit]) => {
    const count = Math.floor(seconds / unit);
    seconds %= unit;
    return count ? count + letter : '';
  });
  return words.slice(words.findIndex(Boolean)).slice(0, 2).join(' ').trim();
}

// What a value keeps of the versions that it replaces: the longest time left, unless one of them never expires,
// and the newest type.
function keptFacts(versions) {
  const endsAt = Math.max(...versions.map(version => version.endsAt));
  const isChosen = version => version.type !== 'application/x-www-form-urlencoded'; // curl's default
  const typed = versions.filter(version => version.type).sort((a, b) => isChosen(a) - isChosen(b) || a.writtenMs - b.writtenMs);
  return { ttl: Number.isFinite(endsAt) ? Math.max(1, Math.ceil((endsAt - Date.now()) / 1000)) : 0,
           expiresMs: Number.isFinite(endsAt) ? Math.max(...versions.map(version => version.expiresMs)) : 0,
           type: typed.at(-1)?.type ?? '' };
}

// "counter", "set" or "map" for the content type of such a value.
const mergingKind = type => /^application\/vnd\.ringmaster\.(counter|set|map)\+json$/.exec(type)?.[1];

const factsWords = ({ ttl, type }) => [mergingKind(type) ?? type, ttl && `expires in ${ttlText(ttl)}`].filter(Boolean).join(', ');

// ---- reading and writing --------------------------------------------------------------------------------

const made = (tag, className, textContent = '') => Object.assign(document.createElement(tag), { className, textContent });

function show(form, lines, isFailure = false) {
  form.querySelector('ul').replaceChildren(...lines.map(text => made('li', isFailure ? 'failed' : 'note', text)));
}

// The entries of an answer. That of a key without a value has only a clock.
function versionsIn({ response, facts }) {
  return Object.entries(response).map(([name, row]) => {
    const { value, ...counts } = row;
    const { ttl_s: ttl = Infinity, expires_ms: expiresMs, content_type: type, written_ms: writtenMs } = facts[name] ?? {};
    return { name, row, value, counts, isLive: name in facts, type, writtenMs, expiresMs, endsAt: Date.now() + 1000 * ttl };
  });
}

// Each sibling's value and facts, and below them the row of the original page.
function showSiblings(form, { versions, isStrict }) {
  const separator = form === write ? ':' : '  ===>  ';
  const rows = versions.map(version => {
    const item = made('li', '');
    item.append(made('div', 'value', version.value),
                made('div', 'facts', [isStrict && 'strict key', factsWords(keptFacts([version]))].filter(Boolean).join(', ')),
                made('div', 'row', JSON.stringify(version.name) + separator + JSON.stringify(version.row)));
    return item;
  });
  const warning = rows.length > 1 ? [made('li', 'warning', `Conflict: the key has ${rows.length} siblings.`)] : [];
  form.querySelector('ul').replaceChildren(...warning, ...rows);
}

// What a row of a result shows: "NAME": {…}, with or without braces around it, or with the arrow of the read rows.
function parseClock(text) {
  const row = text.trim().replace(/^("(?:[^"\\]|\\.)*")\s*=+>\s*/, '$1:');
  const clock = JSON.parse(row.startsWith('{') ? row : `{${row}}`);
  if (Object.values(clock).some(entry => entry === null || typeof entry !== 'object'))
    throw new SyntaxError('no clock');
  return clock;
}

// Returns { versions, isStrict }; { isOutdated } if a strict key has refused the clock; nothing after other failures.
async function send(form, path, options) {
  const buttons = form.querySelectorAll('button');
  buttons.forEach(button => { button.disabled = true; });
  form.setAttribute('aria-busy', 'true');
  try {
    const answer = await ask(path, options);
    const body = await answer.json().catch(() => ({}));
    if (answer.status === 401)
      offerSignIn();
    if (answer.status === 404 && body.error === 'absent')
      return show(form, ['This node does not serve the paths of this page. Start it with --dialects rails.'], true);
    if (answer.status === 412)
      return { isOutdated: true };
    const response = body.response;
    if (response === null || typeof response !== 'object')
      return show(form, [response || body.message || `The node answered ${answer.status}.`], true);
    if (!body.facts)
      return show(form, ['A node of an older release has taken the request, without expiry and content type.'], true);
    const found = { versions: versionsIn(body), isStrict: body.strict };
    showSiblings(form, found);
    return found;
  } catch {
    show(form, ['The node does not answer. Whether it has written anything is not known.'], true);
  } finally {
    buttons.forEach(button => { button.disabled = false; });
    form.removeAttribute('aria-busy');
    announce();
  }
}

function readKey(form, key, quorum) {
  const query = new URLSearchParams({ key, facts: true, ...(quorum && { read_quorum: quorum }) });
  return send(form, `node/read_key?${query}`, {});
}

// ---- the write form belongs to one key ------------------------------------------------------------------

const write = element('write');
// The last answer about the form's key, and what it has put into the fields; null while there is none.
let held = null;
// Input that was typed and not sent. Each returns with its key.
const drafts = [];
const fieldsOfKey = [write.value, write.vector_clock, write.expiry, write.content_type];

const hasTypedValue = () => write.value.value !== '' && write.value.value !== held?.shown;
const hasTypedFacts = () => write.expiry.value.trim() !== '' || write.content_type.value.trim() !== '';
const hasInput = () => hasTypedValue() || hasTypedFacts();
// Nobody has said which value is to replace the siblings.
const needsChoice = () => held?.siblings.length > 1 && write.vector_clock.value.trim() !== '' && !hasTypedValue();

// The rows of the clock field; null if it holds no clock.
function typedClock() {
  try {
    return write.vector_clock.value.trim() ? parseClock(write.vector_clock.value) : {};
  } catch {
    return null;
  }
}

function replacedBy(clock) {
  const rows = Object.values(clock ?? {});
  return (held?.siblings ?? []).filter(sibling => Object.entries(sibling.counts).every(([actor, count]) =>
    rows.some(row => Number(row[actor] ?? 0) >= Number(count))));
}

// The facts that a write with this clock gives its value. An empty field keeps its fact.
function factsOfWrite(clock) {
  const kept = keptFacts(replacedBy(clock));
  const expiry = write.expiry.value.trim().toLowerCase();
  const type = write.content_type.value.trim();
  const keptType = write.value.value === held?.shown ? kept.type : kept.type.split('; content-encoding=')[0]; // typed text has none
  return { ttl: expiry === 'never' ? 0 : expiry ? parseTtl(expiry) : kept.ttl,
           expiresMs: expiry ? 0 : kept.expiresMs,
           type: type.toLowerCase() === 'none' ? '' : type || keptType };
}

// Gives the form the clock of an answer, and its value unless another one was typed.
function carry(key, { versions, isStrict }) {
  const keepsValue = hasTypedValue();
  held = { key, isStrict, siblings: versions.filter(version => version.isLive) };
  write.vector_clock.value = versions.filter(({ counts }) => Object.values(counts).some(count => count !== '0'))
    .map(({ name, counts }) => `${JSON.stringify(name)}:${JSON.stringify(counts)}`).join(',\n');
  if (!keepsValue) {
    write.value.value = held.value = held.siblings.length === 1 ? held.siblings[0].value : '';
    held.shown = write.value.value; // the field changes the ends of lines
  }
  announce();
}

// previous: the key that the fields belong to; nothing while the user is still naming it.
function changeKey(previous) {
  if (previous) {
    const isKept = hasInput();
    if (isKept)
      drafts.unshift({ key: previous, held, texts: fieldsOfKey.map(field => field.value) });
    fieldsOfKey.forEach(field => { field.value = ''; });
    show(write, isKept ? [`What you typed for ${previous} was not sent. It returns with that key.`] : []);
  }
  held = null;
  const index = drafts.findIndex(draft => draft.key === write.key.value);
  if (index >= 0 && !hasInput()) {
    const [draft] = drafts.splice(index, 1);
    held = draft.held;
    fieldsOfKey.forEach((field, at) => { field.value = draft.texts[at]; });
    show(write, []);
  }
}

function versionsWords(siblings) {
  if (siblings.length > 1)
    return `${siblings.length} siblings`;
  const value = siblings[0].value;
  return value ? `“${value.length > 18 ? `${value.slice(0, 18)}…` : value}”` : 'an empty value';
}

// Returns what the write will do, and whether that deserves a warning.
function effect() {
  const clock = typedClock();
  const facts = factsOfWrite(clock);
  if (!clock)
    return ['Writes nothing with this clock.'];
  if (Number.isNaN(facts.ttl))
    return ['Writes nothing until the expiry is a time.'];
  if (!held && Object.keys(clock).length)
    return ['Replaces the versions that this clock covers.', true];
  if (!held)
    return [hasTypedValue() ? 'Creates the key, or makes a conflict if it exists.' : 'Keeps the value, or creates an empty one.'];
  if (!held.siblings.length)
    return ['Creates the key.'];
  if (needsChoice())
    return ['A conflict: type the value that replaces the siblings.', true];
  const replaced = replacedBy(clock);
  if (!replaced.length)
    return [held.isStrict ? 'Writes nothing: a strict key needs its clock.' : `Makes a conflict with ${versionsWords(held.siblings)}.`, true];
  const left = held.siblings.length - replaced.length;
  const kind = mergingKind(keptFacts(replaced).type);
  if (kind && !mergingKind(facts.type))
    return [`Replaces the ${kind} by a plain value, which does not merge.`, true];
  const by = !write.value.value ? 'an empty value' : `a ${mergingKind(facts.type) ?? 'value'} that ${facts.ttl ? `expires in ${ttlText(facts.ttl)}` : 'never expires'}`;
  return [`Replaces ${versionsWords(replaced)} by ${by}${left ? `, and leaves ${left}` : ''}.`,
          held.siblings.length > 1 || !write.value.value];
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
  for (const button of write.querySelectorAll('button'))
    button.disabled = refusal !== '' || write.hasAttribute('aria-busy');
  if (refusal && !authorization)
    element('sign-in').hidden = false;
  Object.assign(element('effect'), { textContent: sentence, title: sentence, className: isRisky ? 'warning' : 'secondary' });
  element('second-client').hidden = !write.vector_clock.value.trim() || Boolean(held?.isStrict);
  const kept = keptFacts(replacedBy(typedClock()));
  write.expiry.placeholder = kept.ttl ? `in ${ttlText(kept.ttl)} (kept)` : held ? 'never' : '';
  write.content_type.placeholder = kept.type ? `${kept.type} (kept)` : held ? 'none' : '';
}

write.key.addEventListener('input', () => changeKey(held?.key));
write.addEventListener('input', announce);
// A user who may not see the cluster is not polled for, and may have got a grant meanwhile.
write.key.addEventListener('change', () => whyNotWrite(write.key.value) && look());
window.addEventListener('beforeunload', event => {
  if (hasInput() || drafts.length)
    event.preventDefault();
});
write.addEventListener('reset', () => {
  held = null;
  element('effect').textContent = write.expiry.placeholder = write.content_type.placeholder = '';
  element('second-client').hidden = true;
});
write.value.addEventListener('keydown', event => {
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing)
    return;
  event.preventDefault();
  write.querySelector('button').click();
});

// Reads the form's key into the form. Returns false if that fails, or if the user has named another key meanwhile.
async function lookUp(key) {
  const found = await readKey(write, key, write.write_quorum.value.trim());
  if (!found || write.key.value !== key)
    return false;
  carry(key, found);
  return true;
}

function refuse(field, why) {
  write.querySelector('ul').prepend(made('li', 'failed', `Nothing was written. ${why}`));
  field.focus();
}

// A write that keeps a value or its facts must know them. Returns false if the write cannot go on.
async function learnWhatIsKept(key) {
  const pasted = write.vector_clock.value.trim();
  if (held || (hasTypedValue() && !pasted))
    return true;
  if (!await lookUp(key))
    return false;
  if (pasted)
    write.vector_clock.value = pasted;
  if (hasInput() || !held.siblings.length)
    return true;
  refuse(write.value, 'The key has a value, and you have typed no change.');
  return false;
}

write.addEventListener('submit', async event => {
  event.preventDefault();
  const key = write.key.value;
  const isSecondClient = event.submitter === element('second-client');
  write.querySelector('.failed')?.remove();
  if (!isSecondClient && !typedClock())
    return show(write, ['The vector clock is not one. Paste a row of a result: "NAME": {…}'], true);
  if (Number.isNaN(factsOfWrite({}).ttl))
    return refuse(write.expiry, 'An expiry is a time such as 90s, 10m, 2h or 7d, or “never”.');
  if (!await learnWhatIsKept(key))
    return;
  if (!isSecondClient && needsChoice())
    return refuse(write.value, 'Type the value that replaces the siblings.');

  const typed = write.value.value;
  const { ttl, expiresMs, type } = factsOfWrite(typedClock());
  const headers = { 'Content-Type': 'application/json', ...(expiresMs && { 'X-Ring-Expires-Ms': expiresMs }) };
  const request = { key, value: typed === held?.shown ? held.value : typed, facts: { ttl_s: ttl || '', content_type: type },
                    vector_clock: isSecondClient ? {} : typedClock(), write_quorum: write.write_quorum.value.trim() };
  const sentFacts = [write.expiry, write.content_type].map(field => [field, field.value]);
  const found = await send(write, 'node/write_key', { method: 'POST', headers, body: JSON.stringify(request) });
  if (found?.isOutdated) {
    show(write, []);
    if (write.key.value === key)
      await lookUp(key);
    return refuse(write.value, `${key} is a strict key, and the form had not seen its present value. Write again to replace it.`);
  }
  if (!found || write.key.value !== key)
    return;
  held = { shown: typed }; // the value is stored, so it is no unsent input
  for (const [field] of sentFacts.filter(([field, text]) => field.value === text))
    field.value = '';
  carry(key, found);
});

element('read').addEventListener('submit', async event => {
  event.preventDefault();
  const form = event.target;
  const key = form.key.value;
  const found = await readKey(form, key, form.read_quorum.value.trim());
  if (!found || (write.key.value !== key && hasInput()))
    return;
  if (write.key.value !== key) {
    const previous = write.key.value;
    write.key.value = key;
    changeKey(previous);
  }
  carry(key, found);
});

look();
