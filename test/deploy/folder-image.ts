import { chmodSync, lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Reads a folder into memory.
 * @returns a function that writes it to another folder, whose path then replaces the old one in files and links
 */
export function takeImage(source: string): (target: string) => void {
  const entries = readdirSync(source, { recursive: true, encoding: 'utf8' }).map((name) => {
    const path = join(source, name);
    const stats = lstatSync(path);
    // Latin-1 keeps every byte of a file that is no text.
    const content = stats.isFile() ? readFileSync(path, 'latin1') : '';
    return { name, stats, content: stats.isSymbolicLink() ? readlinkSync(path) : content };
  });
  return (target) => {
    for (const { name, stats, content } of entries) {
      const path = join(target, name);
      const moved = content.replaceAll(source, target);
      if (stats.isSymbolicLink()) {
        rmSync(path, { force: true });
        symlinkSync(moved, path);
        continue;
      }
      if (stats.isDirectory()) mkdirSync(path, { recursive: true });
      else writeFileSync(path, moved, 'latin1');
      chmodSync(path, stats.mode);
    }
  };
}
