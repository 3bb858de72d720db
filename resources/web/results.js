// Sends requests for a key to the native API, and shows their results.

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

const secondsLeft = endsAt => Math.max(0, Math.ceil((endsAt - Date.now()) / 1000));

function agoWords(time) {
  const seconds = Math.floor((Date.now() - time) / 1000);
  return `At ${new Date(time).toLocaleTimeString()}${seconds > 0 ? `, ${ttlText(seconds)} ago` : ''}`;
}

// "counter", "set" or "map" for the content type of such a value.
const mergingKind = type => /^application\/vnd\.ringmaster\.(counter|set|map)\+json$/.exec(type)?.[1];

function factsWords({ type, endsAt }) {
  const seconds = secondsLeft(endsAt);
  const expiry = Number.isFinite(seconds) && (seconds ? `expires in ${ttlText(seconds)}` : 'expired');
  return [mergingKind(type) ?? type, expiry].filter(Boolean).join(', ');
}

// ---- clocks ---------------------------------------------------------------------------------------------

// The names that nodecore/client/actor_names.h gives. A node reports only its own earlier actors.
const actorNames = new Map();

function learnActors(members) {
  for (const { name, actor, former_actors: former = [] } of members) {
    for (const id of [...former, actor].filter(each => !actorNames.has(each) && Number(`0x${each}`))) {
      const number = [...actorNames.values()].filter(known => known.node === name).length;
      actorNames.set(id, { node: name, text: name + (number > 2 ? `'${number}` : "'".repeat(number)) });
    }
  }
}

function actorName(actor) {
  if (actor === '5354524943540000')
    return 'strict';
  if (actor.startsWith('4d414a4f'))
    return 'majority';
  for (const [id, { text }] of actorNames) {
    const spare = Number(BigInt.asUintN(64, BigInt(`0x${id}`) - BigInt(`0x${actor}`))) - 1;
    if (spare < 0)
      return text;
    const letters = [1, 26, 676].map(unit => String.fromCharCode(97 + Math.floor(spare / 512 / unit) % 26));
    if (spare < 2 ** 49)
      return `${text}*${letters.join('')}${spare % 512 ? spare % 512 + 1 : ''}`;
  }
  return actor.slice(0, 6);
}

const nodeIn = name => name.split(/['*:]/)[0];
const compare = (a, b) => (a > b) - (a < b);

// As ringctl does, calls the first of a node's actors in one key n2, and further ones n2' and n2''.
function briefNames(actors) {
  const byNode = Map.groupBy(actors.toSorted((a, b) => compare(actorName(a), actorName(b))), actor => nodeIn(actorName(actor)));
  return new Map([...byNode].flatMap(([node, own]) => own.map((actor, index) => [actor, node + "'".repeat(index)])));
}

// Joins entries of a clock in the order n2, n2', n10.
const inOrder = entries => entries.toSorted((a, b) =>
  nodeIn(a).length - nodeIn(b).length || compare(a.split(':')[0], b.split(':')[0])).join(' ');

// The node takes only the contexts that it has sealed, so a clock stands for the context of the result that has
// shown it. Maps the clock's text and its key to { clock, context }, the latest last.
const shownClocks = new Map();
const mostShownClocks = 1000;

// Returns the clock's text, such as "n1:3 n3:1".
function rememberClock(key, clock, context, names) {
  const text = inOrder(Object.entries(clock).map(([actor, count]) => `${names.get(actor)}:${count}`));
  shownClocks.delete(`${text}\n${key}`);
  shownClocks.set(`${text}\n${key}`, { clock, context });
  if (shownClocks.size > mostShownClocks)
    shownClocks.delete(shownClocks.keys().next().value);
  return text;
}

// A sibling that has left an earlier one of its actor in place includes, for example, the writes "1&3", but not 2.
function withGap(text, { dot }, siblings, names) {
  const [actor, own] = dot.split(':');
  const earliest = Math.min(...siblings.map(each => each.dot.split(':')).filter(([other]) => other === actor).map(([, count]) => count));
  const name = names.get(actor);
  return text.split(' ').map(entry => entry === `${name}:${own}` && earliest < own ? `${name}:${earliest - 1}&${own}` : entry).join(' ');
}

// ---- requests for a key, and their results --------------------------------------------------------------

// Returns the node's answer, or an error of the same form.
async function askAboutKey(route, key, parameters, options = {}) {
  if (key === '.' || key === '..')
    return { error: 'malformed', message: 'A browser cannot name this key in a URL. Use ringctl.' };
  const query = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value));
  try {
    const answer = await ask(`api/v1/${route}/${encodeURIComponent(key)}?${query}`, options, keyTimeoutMs);
    if (answer.status === 401)
      offerSignIn();
    return await answer.json();
  } catch {
    const isWrite = Boolean(options.method);
    return { error: 'no_answer', may_exist: isWrite,
             message: `The node does not answer.${isWrite ? ' Read the key before you try again.' : ''}` };
  }
}

// value: undefined for a tombstone, and for bytes that are not UTF-8.
function siblingOf({ value, value_base64: base64, ttl_s: ttl = Infinity, ...rest }) {
  const latest = Date.now() + 1000 * ttl; // ttl_s is rounded up, and the node's clock may differ from this one
  return { ...rest, value, type: rest.content_type ?? '',
           bytes: base64 && Uint8Array.from(atob(base64), letter => letter.charCodeAt(0)),
           endsAt: Math.min(Math.max(rest.expires_ms ?? Infinity, latest - 1000), latest) };
}

// What an answer with a context says about its key. The caller must show it.
function foundIn(key, answer) {
  const siblings = (answer.siblings ?? []).map(siblingOf);
  const clock = {};
  for (const [actor, count] of siblings.flatMap(sibling => Object.entries(sibling.clock)))
    clock[actor] = Math.max(clock[actor] ?? 0, count);
  const names = briefNames(Object.keys(clock));
  for (const sibling of siblings) {
    const text = rememberClock(key, sibling.clock, sibling.context ?? answer.context, names);
    sibling.clockText = withGap(text, sibling, siblings, names);
  }
  return { key, siblings, context: answer.context, isStrict: 'version' in answer,
           clockText: rememberClock(key, clock, answer.context, names) };
}

function quorumWords({ n, needed, coordinator, answered, missing }, letter) {
  const nameOf = ({ node, role }) => role === 'fallback' ? `${node} (fallback)` : node;
  return `${letter} = ${needed} of N = ${n}: ${answered.map(nameOf).join(', ') || 'no node'} answered. ` +
    `${missing.map(each => `${nameOf(each)}: ${each.reason}. `).join('')}Coordinated by ${coordinator}.`;
}

// An element whose text depends on the time. A screen reader is not told of each change.
function ticking(className, words) {
  return Object.assign(made('div', className, words()), { ariaLive: 'off', words });
}

function tick() {
  for (const each of document.querySelectorAll('[aria-live=off]'))
    setText(each, each.words());
  for (const form of [read, write])
    form.querySelector('ul').classList.toggle('old', Boolean(doubtAbout(form.result)));
  announce();
}

const bytesWords = bytes => `${bytes.length.toLocaleString()} byte${bytes.length === 1 ? '' : 's'} of binary data`;

function siblingItem(found, sibling) {
  const { value, bytes, deleted, overwritten } = sibling;
  const hex = bytes && Array.from(bytes.slice(0, 32), byte => byte.toString(16).padStart(2, '0')).join(' ');
  const item = made('li', '');
  item.append(made('div', value ? 'value' : 'value absent',
                   deleted ? 'deleted' : bytes ? `${bytesWords(bytes)}: ${hex}${bytes.length > 32 ? ' …' : ''}` : value || 'empty'),
              ticking('facts', () => [found.isStrict && 'strict key', overwritten && 'overwritten', factsWords(sibling)].filter(Boolean).join(', ')),
              made('div', 'clock', sibling.clockText));
  if (found.siblings.length > 1 && !deleted)
    item.append(Object.assign(made('button', 'link', 'Use this value'), { type: 'button', onclick: () => choose(found, sibling) }));
  return item;
}

// Says why a result may no longer hold; empty if nothing speaks against it.
function doubtAbout(result) {
  if (result?.context === undefined)
    return '';
  return result.doubt ?? (Date.now() - result.at > freshMs ? 'The key may have changed since.' : '');
}

function titleOf(key, answer, isWrite) {
  if (!isWrite)
    return 'context' in answer ? `Read “${key}”.` : `Could not read “${key}”.`;
  if (answer.may_exist)
    return `The write of “${key}” is not confirmed, but may be stored.`;
  return answer.error ? `Did not write “${key}”.` : `Wrote “${key}”.`;
}

// Shows an answer below its form. Returns what it says about the key; nothing if it shows no state of the key.
function showResult(form, key, answer, isWrite) {
  const other = (form === read ? write : read).result;
  if (other?.key === key && answer.may_exist)
    other.doubt ??= 'A later write may have changed the key.';
  else if (other?.key === key && 'context' in answer && (answer.context !== other.context || answer.dot))
    other.doubt = 'Outdated by a later result.';

  const found = 'context' in answer && foundIn(key, answer);
  const result = { key, context: answer.context, at: Date.now() };
  const isFailure = answer.error && (isWrite || !found);
  const quorum = { ...answer.quorum, ...(isFailure && { missing: [] }) }; // a failure's message names them
  const head = made('li', isFailure ? 'failed' : 'note');
  head.append(made('div', 'title', titleOf(key, answer, isWrite)),
              made('div', 'message', answer.message?.replace(/^The parameter "[rw]"/, 'The quorum')),
              made('div', 'quorum', answer.quorum && quorumWords(quorum, isWrite ? 'W' : 'R')),
              ticking('age', () => `${agoWords(result.at)}. ${doubtAbout(result)}`));
  const siblings = found ? found.siblings : [];
  const left = answer.siblings_left ?? 0;
  const conflict = `Conflict: the key has ${siblings.length + left} siblings.${left ? ` ${left} of them did not fit into the answer.` : ''}`;
  form.querySelector('ul').replaceChildren(head, ...siblings.length + left > 1 ? [made('li', 'warning', conflict)] : [],
                                           ...siblings.map(sibling => siblingItem(found, sibling)));
  form.result = result;
  return found;
}

// Runs `act` on a submit, and keeps the form from sending anything else meanwhile.
function onSubmit(form, act) {
  form.addEventListener('submit', async event => {
    event.preventDefault();
    const askedAs = authorization;
    form.ariaBusy = true;
    form.querySelector('.refusal')?.remove();
    form.querySelector('button').disabled = true;
    announce();
    try {
      await act(form.key.value, event.submitter);
    } finally {
      form.ariaBusy = null;
      form.querySelector('button').disabled = false;
      if (askedAs && askedAs !== authorization)
        clearForms(); // the next user must not see this answer
      tick();
    }
  });
}
