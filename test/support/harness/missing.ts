/**
 * Says that a check is skipped, since this machine lacks something.
 * @throws in CI, unless `CI_EXCUSED` names it. That setting is a list with commas.
 */
export function reportMissing(name: string, skipped: string, settings = process.env): void {
  const excused = (settings['CI_EXCUSED'] ?? '').split(',').map((entry) => entry.trim());
  if (settings['CI'] && !excused.includes(name))
    throw new Error(`CI can't check "${skipped}" without ${name}. Provide it, or add "${name}" to CI_EXCUSED.`);
  process.stderr.write(`Skipped, since this machine lacks ${name}: ${skipped}\n`);
}
