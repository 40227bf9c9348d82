// Explains a member's reliability for `jointly audit explain`. It first prints a table of the member's commitments,
// such as bills to pay, with the result of each. It then prints the events behind them, which are called steps. A step
// of a commitment that was not kept begins with its result, as in "[12 days late]".
import { Timeline, TimelineTables, unavailable, type DayTrust, type ExplainedFigure, type Step } from '@jointly/audit';
import type { Reliability } from '@jointly/indicators';
import { orThrow } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { stepLines } from './saving-words';
import type { Source } from './source';
import { forEachAuditInput } from './source-of';
import { printTables } from './tables';

/** Reads the log once more, since only the first reading tells which association the member belongs to. */
export async function printTrust(source: Source, { association, value, steps }: ExplainedFigure, json?: true) {
  const timeline = new Timeline(association);
  await forEachAuditInput(source, 'Weighing', (input) => timeline.take(input));
  const { lastDay } = orThrow(timeline.outline(), 'the outline of a log');
  const { enterpriseId } = value as Reliability;
  const dayTrust = timeline.trustOn(lastDay, enterpriseId);
  const { trust } = dayTrust;
  const markedSteps = markBroken(steps, dayTrust);
  if (json) {
    const explanation = { value, steps: markedSteps, trust: trust === unavailable ? null : trust };
    return console.log(JSON.stringify({ figure: 'reliability', ...explanation }));
  }
  const tables = new TimelineTables(timeline, translatorFor('en')).trust(lastDay, enterpriseId);
  // The table's first note says that the file ends on this day. It is left out, since `--to` may have cut the log off.
  printTables(tables.map((table) => ({ ...table, notes: table.notes.slice(trust === unavailable ? 0 : 1) })));
  for (const { marks, says, ...step } of markedSteps)
    for (const line of stepLines({ ...step, says: [...marks.map((mark) => `[${mark}]`), says].join(' ') }))
      console.log(line);
}

/** Gives each step the results of the commitments that it is about and that were not kept, such as "12 days late". */
function markBroken(steps: readonly Step[], { trust, entries }: DayTrust) {
  const t = translatorFor('en');
  const broken = (trust === unavailable ? [] : trust.commitments).flatMap(({ lineId, result, kind, daysLate }) => {
    if (!result || result === 'KEPT') return [];
    return {
      sequences: new Set(entries[lineId]),
      mark: t(`memberRecord.results.${result}`, { days: daysLate ?? 0, kind }),
    };
  });
  return steps.map((step) => ({
    ...step,
    marks: broken.filter(({ sequences }) => sequences.has(step.sequence)).map(({ mark }) => mark),
  }));
}
