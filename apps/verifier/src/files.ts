// Reads the files that an auditor chooses, also after a mail program or an editor has saved them again.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Windows PowerShell saves what a command prints as UTF-16. */
async function encodingOf(file: Blob): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Not all browsers can loop over a stream. */
async function* chunksOf(file: Blob): AsyncGenerator<Uint8Array> {
  const reader = (file.stream() as ReadableStream<Uint8Array>).getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
}

/** The start of a file as a text. */
export const beginningOf = async (file: Blob, bytes: number): Promise<string> =>
  new TextDecoder(await encodingOf(file)).decode(await file.slice(0, bytes).arrayBuffer());

/** The lines of a file that are not empty, without spaces around them. `onProgress` gets the share that was read. */
export async function* linesOf(file: Blob, onProgress: (share: number) => void): AsyncGenerator<string> {
  const decoder = new TextDecoder(await encodingOf(file));
  let rest = '';
  let read = 0;
  for await (const chunk of chunksOf(file)) {
    const lines = decoder.decode(chunk, { stream: true }).split(/[\r\n]/);
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    for (const line of lines) if (line.trim()) yield line.trim();
    onProgress((read += chunk.length) / file.size);
  }
  if (rest.trim()) yield rest.trim();
}

export async function sha256Of(file: Blob): Promise<string> {
  const hash = sha256.create();
  for await (const chunk of chunksOf(file)) hash.update(chunk);
  return bytesToHex(hash.digest());
}
