// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the slides of a saved story. The address ends with the number of the slide, so a link can name one.
/* global document, window */
const part = id => document.getElementById(id);
const slides = [...part('slides').children];
const elements = [...part('elements').content.firstElementChild.children];
const upright = window.matchMedia('(orientation: portrait)');
const leastSwipe = 40; // pixels
const mostTap = 10;
let shown = 0;

// ranges: such as "0-41 57".
function elementsIn(ranges) {
  return ranges.split(' ').flatMap(range => {
    const [first, last = first] = range.split('-').map(Number);
    return elements.slice(first, last + 1);
  });
}

function paint() {
  const shape = upright.matches ? 'upright' : 'wide';
  const picture = part('picture');
  picture.setAttribute('viewBox', picture.dataset[shape]);
  picture.textContent = '';
  for (const element of elementsIn(slides[shown].dataset[shape]))
    picture.append(document.importNode(element, true));
}

function show(index) {
  shown = Math.max(0, Math.min(index, slides.length - 1));
  paint();
  part('caption').textContent = slides[shown].dataset.caption;
  part('words').textContent = slides[shown].textContent;
  part('count').textContent = `${shown + 1} / ${slides.length}`;
  part('position').value = shown + 1;
  part('back').setAttribute('aria-disabled', shown === 0);
  part('next').setAttribute('aria-disabled', shown === slides.length - 1);
}

function goTo(index) {
  show(index);
  try {
    window.history.replaceState(null, '', `#${shown + 1}`);
  } catch {
    // Some previews of mail and chat programs have no address.
  }
}

const showAddressed = () => show((parseInt(window.location.hash.slice(1), 10) || 1) - 1);

// direction: 1 or -1.
function endOfStep(direction) {
  let index = shown + direction;
  while (slides[index] && slides[index].dataset.step === slides[index + 1]?.dataset.step)
    index += direction;
  return index;
}

const directions = new Map([
  [' ', 1], ['ArrowRight', 1], ['ArrowDown', 1], ['PageDown', 1], ['End', Infinity],
  ['Backspace', -1], ['ArrowLeft', -1], ['ArrowUp', -1], ['PageUp', -1], ['Home', -Infinity],
]);

document.addEventListener('keydown', event => {
  const direction = directions.get(event.key);
  const pressesButton = event.key === ' ' && event.target.tagName === 'BUTTON';
  if (!direction || pressesButton || event.ctrlKey || event.altKey || event.metaKey)
    return;
  event.preventDefault();
  goTo(event.shiftKey ? endOfStep(direction) : shown + direction);
});

// A second finger zooms, and in a zoomed picture one finger moves the view. Neither turns a slide.
let pressed = null;
part('stage').addEventListener('pointerdown', event => {
  pressed = event.isPrimary && event.button === 0 ? event : null;
});
part('stage').addEventListener('pointerup', event => {
  if (pressed?.pointerId !== event.pointerId)
    return;
  const across = event.clientX - pressed.clientX;
  const down = event.clientY - pressed.clientY;
  pressed = null;
  if (Math.abs(across) >= leastSwipe && Math.abs(across) > Math.abs(down))
    goTo(shown - Math.sign(across));
  else if (Math.hypot(across, down) <= mostTap)
    goTo(shown + (event.clientX < window.innerWidth / 4 ? -1 : 1));
});
window.visualViewport?.addEventListener('resize', () => {
  document.body.classList.toggle('zoomed', window.visualViewport.scale > 1.01);
});

// After a click, Space still goes on: a clicked button does not take the focus.
for (const [id, direction] of [['back', -1], ['next', 1]]) {
  part(id).addEventListener('mousedown', event => event.preventDefault());
  part(id).addEventListener('click', () => goTo(shown + direction));
}
part('position').max = slides.length;
part('position').addEventListener('input', event => goTo(event.target.valueAsNumber - 1));
window.addEventListener('hashchange', showAddressed);
window.addEventListener('resize', paint);
document.body.classList.add('showing');
showAddressed();
