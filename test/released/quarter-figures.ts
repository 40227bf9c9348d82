// Asks for the figures of the quarters up to the end of 2026.
const firstMonths = ['2025-07', '2025-10', '2026-01', '2026-04', '2026-07', '2026-10'];

const rowFields = 'actions saved { amount } softSaved { amount } participants { k n } kept { k n }';
const totalFields = 'start end members takingPart participants { k n } achieved { amount } saved { amount }';
const clusterQuery = `{ clusters(first: 5) { nodes { name quarters { end isOver ${rowFields} participantsSoFar { k n } } } } }`;

type Ask = <Answer>(query: string) => Promise<Answer>;
type Clusters = { clusters: { nodes: { name: string; quarters: { end: string; isOver: boolean }[] | null }[] } };

const toLine = (answer: unknown): string => JSON.stringify(answer).replaceAll('"', '');

/** Returns one line for each answer. Only a treasurer may see the results by kind. */
export async function readQuarterFigures(
  reader: string,
  resultsVersion: number,
  ask: Ask,
): Promise<Record<string, string>> {
  const figures: Record<string, string> = {};
  for (const [index, month] of firstMonths.entries()) {
    figures[`totals ${month}`] = toLine(await ask(`{ quarterTotals(at: "${month}-15T00:00:00Z") { ${totalFields} } }`));
    if (!reader.includes('treasurer')) continue;
    const endMonth = firstMonths[index + 1] ?? '2027-01';
    const period = `periodStartsAt: "${month}-01T00:00:00Z", periodEndsAt: "${endMonth}-01T00:00:00Z"`;
    const rows = `byKind { kind ${rowFields} } recorded { ${rowFields} }`;
    figures[`kinds ${month}`] = toLine(
      await ask(`{ results(${period}, formulaVersion: ${resultsVersion}) { ${rows} } }`),
    );
  }
  for (const { name, quarters } of (await ask<Clusters>(clusterQuery)).clusters.nodes)
    for (const { end, isOver, ...row } of quarters ?? []) if (isOver) figures[`${name} ${end}`] = toLine(row);
  return figures;
}
