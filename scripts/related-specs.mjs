// Chooses the specs for a change. Imports can't tell them, since nearly every spec reaches every file through an index.
// But a feature has one name in every folder.
import { posix } from 'node:path';

/** These folders hold several features. */
const groups = new Set(
  'apps libs test src api console domain read-models core features kinds pages journeys support'.split(' '),
);

/** The shorter names that specs use for a feature. */
const otherNames = new Map([
  ['bulk-purchase', ['purchase']],
  ['order-round', ['round']],
  ['joint-sale', ['sale']],
  ['shared-asset', ['machine', 'equipment']],
  ['recorded-action', ['record', 'past-action']],
  ['consortium', ['consortia']],
  ['accounts', ['money']],
]);

/** For example, `libs/read-models/src/campaign/projection.ts` belongs to "campaign", and `libs/backup/src/daily.ts` to "backup". */
function nameFeature(file) {
  const name = file.split('/').find((part) => !groups.has(part));
  return name.replace(/\..*/, '');
}

/** Writes a name or a path as words in the singular, with a space around each. */
const asWords = (text) => ` ${text.replaceAll(/[/.-]/g, ' ')} `.replaceAll('s ', ' ');

const withoutEndings = (file) => file.replace(/\.[^/]*$/, '');

/** Lists the specs that lie beside a changed file, or have its feature's name in their path. */
function listRelated(changed, specs) {
  const sources = changed.filter((file) => file.includes('/') && !file.endsWith('.spec.ts'));
  const folders = new Set(sources.map(posix.dirname));
  const features = sources
    .map(nameFeature)
    .flatMap((name) => [name, ...(otherNames.get(name) ?? [])])
    .map(asWords);
  return specs.filter(
    (spec) => folders.has(posix.dirname(spec)) || features.some((feature) => asWords(spec).includes(feature)),
  );
}

/** A changed spec always runs, and so does a changed file's own. The others fill the time that is left, the cheapest first. */
export function chooseSpecs(changed, specs, estimateSeconds, maxSeconds) {
  const changedNames = new Set(changed.map(withoutEndings));
  const chosen = specs.filter((spec) => changedNames.has(withoutEndings(spec)));
  const others = listRelated(changed, specs).filter((spec) => !chosen.includes(spec));
  const leftOut = [];
  let seconds = chosen.reduce((sum, spec) => sum + estimateSeconds(spec), 0);
  for (const spec of others.toSorted((left, right) => estimateSeconds(left) - estimateSeconds(right))) {
    seconds += estimateSeconds(spec);
    if (seconds <= maxSeconds) chosen.push(spec);
    else leftOut.push(spec);
  }
  return { chosen, leftOut };
}
