// A scenario in an address, after `#scenario=`: compressed by deflate (RFC 1951), in base64url. Plain YAML is read too,
// for links that people or scripts write.
import { unpacked } from '../trace/load';

const LARGEST = 1 << 20; // characters: a short link can unpack to gigabytes

export async function encodeScenario(text: string): Promise<string> {
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Throws if it is damaged or too large. */
export async function decodeScenario(link: string): Promise<string> {
  if (link.includes(':')) return link;
  const reader = unpacked(link.replaceAll('-', '+').replaceAll('_', '/'), 'deflate-raw').getReader();
  const decoder = new TextDecoder();
  for (let text = ''; text.length <= LARGEST; ) {
    const { done, value } = await reader.read();
    if (done) return text;
    text += decoder.decode(value, { stream: true });
  }
  throw new Error('too large');
}
