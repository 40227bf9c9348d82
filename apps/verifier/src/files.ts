// Reads the files that an auditor chooses, also after a mail program or an editor has saved them again.
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';

/** Gets the share of a task that is done, from 0 to 1. */
export type OnProgress = (share: number) => void;

/** Detects the encoding by the byte order mark. Windows PowerShell saves what a command prints as UTF-16. */
async function detectEncoding(file: Blob): Promise<string> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/** Yields a stream's bytes in chunks. It uses a reader, since not all browsers allow `for await` over a stream. */
export async function* readChunks(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader();
  for (;;) {
    const next = await reader.read();
    if (next.done) return;
    yield next.value;
  }
}

/** The start of a file as a text. */
export const readFileStart = async (file: Blob, bytes: number): Promise<string> =>
  new TextDecoder(await detectEncoding(file)).decode(await file.slice(0, bytes).arrayBuffer());

/** The lines of a file that are not empty, without spaces around them. */
export async function* readTrimmedLines(file: Blob, onProgress: OnProgress): AsyncGenerator<string> {
  const decoder = new TextDecoder(await detectEncoding(file));
  let unfinishedLine = '';
  let bytesRead = 0;
  for await (const chunk of readChunks(file.stream())) {
    const lines = decoder.decode(chunk, { stream: true }).split(/[\r\n]/);
    lines[0] = unfinishedLine + lines[0];
    // The last line may go on in the next chunk.
    unfinishedLine = lines.splice(-1).join('');
    for (const line of lines) if (line.trim()) yield line.trim();
    bytesRead += chunk.length;
    onProgress(bytesRead / file.size);
  }
  if (unfinishedLine.trim()) yield unfinishedLine.trim();
}

export async function hashChosenFile(file: Blob): Promise<string> {
  const hash = sha256.create();
  for await (const chunk of readChunks(file.stream())) hash.update(chunk);
  return bytesToHex(hash.digest());
}
