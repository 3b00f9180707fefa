// Keeps the Tab key inside the uppermost dialogue. Element Plus tries too, but it counts the fields of a closed <details>.
const STOPS = 'a[href], button, input, select, textarea, summary, [tabindex]';
const shown = (within: ParentNode, selector: string) =>
  [...within.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility());
const layerOf = (dialogue: Element) => Number(getComputedStyle(dialogue.closest('.el-overlay') ?? dialogue).zIndex);

export function keepFocusInDialogue(event: KeyboardEvent): void {
  if (event.key !== 'Tab') return;
  const dialogue = shown(document, '[aria-modal=true]')
    .sort((a, b) => layerOf(a) - layerOf(b))
    .at(-1);
  if (!dialogue) return;
  const stops = shown(dialogue, STOPS).filter((stop) => stop.tabIndex >= 0 && !stop.matches(':disabled'));
  if (event.shiftKey) stops.reverse();
  const here = document.activeElement ?? document.body;
  const onwards = event.shiftKey ? Node.DOCUMENT_POSITION_PRECEDING : Node.DOCUMENT_POSITION_FOLLOWING;
  if (dialogue.contains(here) && stops.some((stop) => here.compareDocumentPosition(stop) & onwards)) return;
  event.preventDefault();
  event.stopPropagation();
  stops[0]?.focus();
}
