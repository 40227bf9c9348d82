// Runs a bundle from scripts/bundle.mjs, and keeps its compiled code beside it for later starts.
// This file imports nothing of Jointly, since it runs before all bundles.
import { randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rm, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';

/** The cache is saved after this delay. By then the start is over, so the cache includes the functions that it ran. */
const saveAfterMs = 3_000;

const oldestNode = 26;

type Bundle = (module: NodeJS.Module, require: NodeJS.Require, filename: string, folder: string) => void;

/**
 * Runs a bundle as the module `entry`. The bundle's text evaluates to a function of the type `Bundle`.
 * @param file the bundle's path. The name contains a hash of the content, so each version has its own cache.
 */
export function loadBundle(file: string, entry: NodeJS.Module): void {
  requireNewNode();
  const cacheFile = nameCache(file);
  const cachedData = readCache(cacheFile);
  const script = new Script(readFileSync(file, 'latin1'), { filename: file, cachedData });
  (script.runInThisContext() as Bundle)(entry, createRequire(entry.filename), entry.filename, dirname(entry.filename));
  if (cachedData && !script.cachedDataRejected) return;
  setTimeout(() => {
    // If the program has changed an option of V8, the next start would reject the cache.
    if (nameCache(file) === cacheFile) saveCache(cacheFile, script);
  }, saveAfterMs).unref();
}

/** An older version would fail later, without naming the cause. */
function requireNewNode(): void {
  const { node } = process.versions;
  if (Number.parseInt(node, 10) >= oldestNode) return;
  process.stderr.write(
    `Jointly needs Node.js ${oldestNode} or later, and this is ${node}. Install it from nodejs.org.\n`,
  );
  process.exit(1);
}

/** The tag stands for the version of V8, its options and the processor. */
const nameCache = (file: string): string => `${file}.${cachedDataVersionTag()}.cache`;

function readCache(cacheFile: string): Buffer | undefined {
  try {
    return readFileSync(cacheFile);
  } catch {
    return undefined;
  }
}

/** Saves the compiled code. V8 does not check a cache for damage, so a draft is written in full and then renamed. */
function saveCache(cacheFile: string, script: Script): void {
  const draftFile = `${cacheFile}.${randomUUID()}.cache`;
  try {
    writeFileSync(draftFile, script.createCachedData(), { flush: true });
    renameSync(draftFile, cacheFile);
  } catch {
    // The folder is read-only or the disk is full. The next start compiles the bundle again.
    rm(draftFile, () => undefined);
  }
}
