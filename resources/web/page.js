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
  element('cluster').hidden = element('data').hidden = true;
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

let nextLook;

async function look() {
  const askedAs = authorization;
  try {
    const answer = await ask('api/v1/members');
    const body = await answer.json();
    const ring = answer.ok && await (await ask('api/v1/ring')).json();
    const caller = answer.status !== 401 && await (await ask('api/v1/whoami')).json();
    if (askedAs !== authorization)
      return; // the user has signed in or out meanwhile
    identity = caller.role ? caller : null;
    announce();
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
    element('availability').textContent = 'This node does not answer. Trying again…';
  }
  clearTimeout(nextLook);
  nextLook = setTimeout(look, document.hidden ? 10000 : 2000);
}

// ---- reading and writing --------------------------------------------------------------------------------

const made = (tag, className, textContent = '') => Object.assign(document.createElement(tag), { className, textContent });

function show(form, lines, isFailure = false) {
  form.querySelector('ul').replaceChildren(...lines.map(text => made('li', isFailure ? 'failed' : 'note', text)));
}

// Each sibling's value, and below it the row of the original page.
function showSiblings(form, siblings, separator) {
  const rows = Object.entries(siblings).map(([name, sibling]) => {
    const item = made('li', '');
    item.append(made('div', 'value', sibling.value),
                made('div', 'row', JSON.stringify(name) + separator + JSON.stringify(sibling)));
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

// Returns the siblings of the answer, or nothing after a failure.
async function send(form, path, options, separator) {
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
    const response = body.response;
    if (response === null || typeof response !== 'object')
      return show(form, [response || body.message || `The node answered ${answer.status}.`], true);
    showSiblings(form, response, separator);
    return response;
  } catch {
    show(form, ['The node does not answer. Whether it has written anything is not known.'], true);
  } finally {
    buttons.forEach(button => { button.disabled = false; });
    form.removeAttribute('aria-busy');
    announce();
  }
}

// ---- the write form belongs to one key ------------------------------------------------------------------

const write = element('write');
// The last answer about the form's key, and what it has put into the fields; null while there is none.
let held = null;
// Values that were typed and not sent. Each returns with its key.
const drafts = [];

const countsOf = sibling => Object.entries(sibling).filter(([actor]) => actor !== 'value');
const wasWritten = sibling => countsOf(sibling).some(([, count]) => count !== '0');
const hasTypedValue = () => write.value.value !== '' && write.value.value !== held?.shown;
// An unchanged value with the clock of several siblings would drop all of them but one.
const needsChoice = () => held?.siblings.length > 1 && write.vector_clock.value === held.clock && !hasTypedValue();

// Gives the form the clock of an answer, and its value unless another one was typed.
function carry(key, siblings) {
  const keepsValue = hasTypedValue();
  const written = Object.entries(siblings).filter(([, sibling]) => wasWritten(sibling));
  const clock = written.map(([name, sibling]) =>
    `${JSON.stringify(name)}:${JSON.stringify(Object.fromEntries(countsOf(sibling)))}`).join(',\n');
  held = { key, clock, siblings: written.map(([, sibling]) => sibling) };
  write.vector_clock.value = clock;
  if (!keepsValue) {
    write.value.value = held.value = written.length === 1 ? held.siblings[0].value : '';
    held.shown = write.value.value; // the field changes the ends of lines
  }
  announce();
}

// previous: the key that the fields belong to; nothing while the user is still naming it.
function changeKey(previous) {
  if (previous) {
    const isKept = hasTypedValue();
    if (isKept)
      drafts.unshift({ key: previous, held, value: write.value.value, clock: write.vector_clock.value });
    write.value.value = write.vector_clock.value = '';
    show(write, isKept ? [`What you typed for ${previous} was not sent. It returns with that key.`] : []);
  }
  held = null;
  const index = drafts.findIndex(draft => draft.key === write.key.value);
  if (index >= 0 && !hasTypedValue()) {
    const [draft] = drafts.splice(index, 1);
    held = draft.held;
    write.value.value = draft.value;
    write.vector_clock.value = draft.clock;
    show(write, []);
  }
}

function versionsWords(siblings) {
  if (siblings.length > 1)
    return `${siblings.length} siblings`;
  const value = siblings[0].value;
  return value ? `“${value.length > 18 ? `${value.slice(0, 18)}…` : value}”` : 'an empty or deleted value';
}

// Returns what the write will do, and whether that deserves a warning.
function effect() {
  const text = write.vector_clock.value.trim();
  let clock;
  try {
    clock = Object.values(text ? parseClock(text) : {});
  } catch {
    return ['Writes nothing with this clock.'];
  }
  if (!held)
    return text ? ['Replaces the versions that this clock covers.', true] : ['Creates the key, or makes a conflict if it exists.'];
  if (!held.siblings.length)
    return ['Creates the key.'];
  if (needsChoice())
    return ['A conflict: type the value that replaces the siblings.', true];
  const replaced = held.siblings.filter(sibling => countsOf(sibling).every(([actor, count]) =>
    clock.some(row => Number(row[actor] ?? 0) >= Number(count))));
  if (!replaced.length)
    return [`Makes a conflict with ${versionsWords(held.siblings)}.`, true];
  const left = held.siblings.length - replaced.length;
  const by = write.value.value ? 'a value that never expires' : 'an empty value';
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
  element('second-client').hidden = !write.vector_clock.value.trim();
}

write.key.addEventListener('input', () => changeKey(held?.key));
write.addEventListener('input', announce);
// A user who may not see the cluster is not polled for, and may have got a grant meanwhile.
write.key.addEventListener('change', () => whyNotWrite(write.key.value) && look());
window.addEventListener('beforeunload', event => {
  if (hasTypedValue() || drafts.length)
    event.preventDefault();
});
write.addEventListener('reset', () => {
  held = null;
  element('effect').textContent = '';
  element('second-client').hidden = true;
});
write.value.addEventListener('keydown', event => {
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing)
    return;
  event.preventDefault();
  write.querySelector('button').click();
});

write.addEventListener('submit', async event => {
  event.preventDefault();
  const typed = write.value.value;
  const request = { key: write.key.value, value: typed === held?.shown ? held.value : typed };
  if (write.write_quorum.value.trim())
    request.write_quorum = write.write_quorum.value.trim();
  if (write.vector_clock.value.trim() && event.submitter !== element('second-client')) {
    if (needsChoice())
      return write.value.focus();
    try {
      request.vector_clock = parseClock(write.vector_clock.value);
    } catch {
      return show(write, ['The vector clock is not one. Paste a row of a result: "NAME": {…}'], true);
    }
  }
  const siblings = await send(write, 'node/write_key',
    { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(request) }, ':');
  if (!siblings || write.key.value !== request.key)
    return;
  held = { shown: typed }; // the value is stored, so it is no unsent input
  carry(request.key, siblings);
});

element('read').addEventListener('submit', async event => {
  event.preventDefault();
  const form = event.target;
  const key = form.key.value;
  const query = new URLSearchParams({ key });
  if (form.read_quorum.value.trim())
    query.set('read_quorum', form.read_quorum.value.trim());
  const siblings = await send(form, `node/read_key?${query}`, {}, '  ===>  ');
  if (!siblings || (write.key.value !== key && hasTypedValue()))
    return;
  if (write.key.value !== key) {
    const previous = write.key.value;
    write.key.value = key;
    changeKey(previous);
  }
  carry(key, siblings);
});

look();
