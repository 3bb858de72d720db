'use strict';
// Signing in, and the cluster. The node joins this file, results.js and forms.js to one script.
const element = id => document.getElementById(id);
const made = (tag, className, textContent = '') => Object.assign(document.createElement(tag), { className, textContent });
const read = element('read');
const write = element('write');

// A frozen node keeps its connections open, so only a timeout ends a request to it.
const lookTimeoutMs = 4000;
const keyTimeoutMs = 15000;
// A result that is older than this no longer passes for the key's present state.
const freshMs = 30000;

// Leaves an equal text alone, so that it stays selected, and a screen reader is not told again.
function setText(node, text) {
  if (node.textContent !== text)
    node.textContent = text;
}

function show(form, lines, isFailure = false) {
  form.result = null;
  form.querySelector('ul').replaceChildren(...lines.map(text => made('li', isFailure ? 'failed' : 'note', text)));
}

// ---- signing in -----------------------------------------------------------------------------------------

// Only in this page's memory: no cookie, no storage, no URL. So no other page can use it.
let authorization = '';
// The answer of whoami for these credentials; null while it is not known.
let identity = null;

async function ask(path, options = {}, timeoutMs = lookTimeoutMs) {
  const sent = authorization;
  const answer = await fetch(path, { ...options, signal: AbortSignal.timeout(timeoutMs),
                                     headers: { ...options.headers, ...(sent && { Authorization: sent }) } });
  if (answer.status === 401 && sent && sent === authorization) {
    signOut();
    show(element('sign-in'), ['The credentials have expired or were revoked. Sign in again.'], true);
  }
  return answer;
}

function clearForms() {
  for (const form of [read, write]) {
    form.reset();
    show(form, []);
  }
  shownClocks.clear();
}

function signOut() {
  authorization = '';
  identity = null;
  element('account').hidden = true;
  clearForms();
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
    const answer = await fetch('api/v1/whoami', { headers: { Authorization: tried }, signal: AbortSignal.timeout(keyTimeoutMs) });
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
    element('account').hidden = false;
    await look();
    if (!element('data').contains(document.activeElement))
      write.key.focus();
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
  setText(element('availability'), cluster.availability.split(/(?<=\.) /)[0]); // who is up; the verdict says what follows
  learnActors(cluster.members);
  element('members').tBodies[0].replaceChildren(
    ...cluster.members.map(member => rowOf(member, hues.get(member.name))));
  drawRing(ring.tokens, hues);
  element('cluster').hidden = false;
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
let lookCount = 0;
let answeredAt = Date.now();
let lastAvailability;
let listsToAwait = 0;

// What the node has said earlier is no longer known to hold.
function showUnknown(why) {
  showHealth({ verdict: 'The state of the cluster is unknown', status: 'critical', findings: [],
               in_order: `This node last reported it at ${new Date(answeredAt).toLocaleTimeString()}.` });
  setText(element('availability'), `${why} Trying again…`);
  lastAvailability &&= why;
  for (const row of element('members').tBodies[0].rows) {
    row.className = 'unknown';
    row.cells[1].textContent = 'unknown';
  }
}

// The node's list of findings is some seconds old, so it would contradict members that have just changed. The first
// new list may be from a round that began before the change; the second is not.
async function lookAtHealth(availability, isLatest) {
  if (availability !== (lastAvailability ?? availability)) {
    listsToAwait = 2;
    showHealth({ verdict: 'Checking the cluster…', status: '', findings: [], in_order: '' });
  }
  lastAvailability = availability;
  const answer = await (listsToAwait ? ask('api/v1/findings', {}, keyTimeoutMs) : ask('api/v1/findings?cached=true'));
  const health = answer.ok ? await answer.json() : null;
  if (!isLatest())
    return;
  listsToAwait = Math.max(0, listsToAwait - 1);
  if (!listsToAwait)
    showHealth(health);
}

async function look() {
  const askedAs = authorization;
  const number = ++lookCount;
  const isLatest = () => number === lookCount && askedAs === authorization;
  try {
    const answer = await ask('api/v1/members');
    const body = await answer.json();
    const ring = answer.ok && await (await ask('api/v1/ring')).json();
    const caller = answer.status !== 401 && await (await ask('api/v1/whoami')).json();
    if (!isLatest())
      return;
    identity = caller.role ? caller : null;
    announce();
    element('data').hidden = false;
    if (answer.ok) {
      showCluster(body, ring);
      answeredAt = Date.now();
      await lookAtHealth(body.availability, isLatest);
    } else if (answer.status === 401) {
      askToSignIn();
    } else if (answer.status === 403) {
      element('health').hidden = element('cluster').hidden = true;
      element('availability').textContent = 'You may use the keys of your grants, but not see the cluster.';
      return;
    } else {
      showUnknown(body.message);
    }
  } catch {
    if (!isLatest())
      return;
    showUnknown('This node does not answer.');
  }
  clearTimeout(nextLook);
  nextLook = setTimeout(look, document.hidden ? 10000 : 2000);
}
