import { createHash } from 'node:crypto';
import { createReadStream, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { listNamedPapers, type AuditInput } from '@jointly/audit';

/** Collects the papers that events name, by their SHA-256. */
export class Papers {
  private readonly named = new Set<string>();

  take(input: AuditInput): void {
    for (const hash of listNamedPapers(input)) this.named.add(hash);
  }

  /**
   * Compares the files in a folder and its subfolders with the collected hashes. Returns the number of papers that the
   * log names, the paths of the files that are such papers (`found`), and the paths of all other files (`unknown`).
   */
  async in(folder: string): Promise<{ readonly named: number; readonly found: string[]; readonly unknown: string[] }> {
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const found: string[] = [];
    const unknown: string[] = [];
    for (const { parentPath, name } of files) {
      const path = join(parentPath, name);
      if (this.named.has(await hashFile(path))) found.push(path);
      else unknown.push(path);
    }
    return { named: this.named.size, found, unknown };
  }
}

async function hashFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex');
}
