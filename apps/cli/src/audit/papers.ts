import { createHash } from 'node:crypto';
import { createReadStream, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';

/** Lists the files in a folder and its subfolders, each with its path as `name`. */
export async function hashFolder(folder: string): Promise<{ readonly name: string; readonly sha256: string }[]> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const hashed = [];
  for (const { parentPath, name } of files) {
    const path = join(parentPath, name);
    hashed.push({ name: path, sha256: await hashFile(path) });
  }
  return hashed;
}

async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex');
}
