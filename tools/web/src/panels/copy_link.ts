// Copies a link for somebody else. The place of a page on this machine is private and of no use to them, so such a
// link names only the file; its receiver pastes it into their own copy of the page.
import { scenarioIn } from '../report/hash';
import { copy } from './copy';

const THIS_MACHINE = /^(|localhost|.*\.localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;

/** `state`: what follows the `#`. */
export function copyLink(state: string): Promise<void> {
  const { protocol, hostname, origin, pathname, search } = location;
  const isServed = protocol.startsWith('http') && !THIS_MACHINE.test(hostname);
  if (isServed) return copy(`${origin}${pathname}${search}#${state}`, 'Link copied.');
  const file = scenarioIn(`#${state}`) === '' ? pathname.split('/').at(-1) : 'playground.html';
  return copy(`${file}#${state}`, `Link copied. Its receiver opens ${file} and pastes the link into the page.`);
}
