// Finds the files of an archive's tar file. A library would read all their bytes into memory, while a slice of a blob
// copies none. Archives have only plain files with short names.

/** Each file is a header of one block, followed by its content in whole blocks. */
const blockBytes = 512;

const decoder = new TextDecoder();

/** A field of a header is text that ends at the first zero byte. */
const readField = (header: ArrayBuffer, start: number, length: number): string =>
  decoder.decode(header.slice(start, start + length)).split('\0', 1)[0] ?? '';

export async function listTarFiles(tar: Blob): Promise<File[]> {
  const files: File[] = [];
  let position = 0;
  for (;;) {
    const contentStart = position + blockBytes;
    const header = await tar.slice(position, contentStart).arrayBuffer();
    // The header has the name at byte 0, and the size as an octal number at byte 124.
    const name = readField(header, 0, 100);
    const size = Number.parseInt(readField(header, 124, 12), 8);
    // Empty blocks follow the last file.
    if (!name || !(size >= 0)) return files;
    files.push(new File([tar.slice(contentStart, contentStart + size)], name));
    position = contentStart + Math.ceil(size / blockBytes) * blockBytes;
  }
}
