'use strict';
const element = id => document.getElementById(id);

// ---- signing in -----------------------------------------------------------------------------------------

// Only in this page's memory: no cookie, no storage, no URL. So no other page can use it.
let authorization = '';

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
  element('account').hidden = true;
  for (const form of document.forms) {
    form.reset();
    show(form, []);
  }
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
    if (askedAs !== authorization)
      return; // the user has signed in or out meanwhile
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

function show(form, lines, isFailure = false) {
  form.querySelector('ul').replaceChildren(...lines.map(text =>
    Object.assign(document.createElement('li'), { textContent: text, className: isFailure ? 'failed' : '' })));
}

// What a row of a result shows: "NAME": {…}, with or without braces around it, or with the arrow of the read rows.
function parseClock(text) {
  const row = text.trim().replace(/^("(?:[^"\\]|\\.)*")\s*=+>\s*/, '$1:');
  const clock = JSON.parse(row.startsWith('{') ? row : `{${row}}`);
  if (Object.values(clock).some(entry => entry === null || typeof entry !== 'object'))
    throw new SyntaxError('no clock');
  return clock;
}

async function send(form, path, options, rowText) {
  const button = form.querySelector('button');
  button.disabled = true;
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
    show(form, Object.entries(response).map(([name, sibling]) => rowText(JSON.stringify(name), JSON.stringify(sibling))));
  } catch {
    show(form, ['The node does not answer. Whether it has written anything is not known.'], true);
  } finally {
    button.disabled = false;
  }
}

element('write').addEventListener('submit', event => {
  event.preventDefault();
  const form = event.target;
  const request = { key: form.key.value, value: form.value.value };
  if (form.write_quorum.value.trim())
    request.write_quorum = form.write_quorum.value.trim();
  if (form.vector_clock.value.trim()) {
    try {
      request.vector_clock = parseClock(form.vector_clock.value);
    } catch {
      return show(form, ['The vector clock is not one. Paste a row of a result: "NAME": {…}'], true);
    }
  }
  send(form, 'node/write_key',
       { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(request) },
       (name, sibling) => `${name}:${sibling}`);
});

element('read').addEventListener('submit', event => {
  event.preventDefault();
  const form = event.target;
  const query = new URLSearchParams({ key: form.key.value });
  if (form.read_quorum.value.trim())
    query.set('read_quorum', form.read_quorum.value.trim());
  send(form, `node/read_key?${query}`, {}, (name, sibling) => `${name}  ===>  ${sibling}`);
});

look();
