// `jointly audit explain` recomputes a figure of one enterprise from a log or an export, and prints the events that the
// figure follows from. These events are called steps. The class `Explained` collects them while the log is read.
import { Explained, type AskedFigure, type ExplainedFigure, type RecomputedPeriod, type Step } from '@jointly/audit';
import { savings, type Participation } from '@jointly/indicators';
import { formatFigure, isPartyId, type Money } from '@jointly/kernel';
import { describeEvent } from '@jointly/read-models';
import { Failure } from '@jointly/terminal';
import { figuresInWords, periodHeading } from './period';
import { savingsInWords, stepLines } from './saving-words';
import type { Source } from './source';
import { forEachAuditInput, limitSource, withSource } from './source-of';
import { printTrust } from './trust';
import { describeUntil } from './until';

interface Options {
  readonly figure: 'savings' | AskedFigure;
  readonly to?: string;
  readonly json?: true;
}

const advice =
  'Check its id, and the time. An export from the browser has no names. A member’s id begins with “enterprise_”. It ends the address of the member’s page under Audit, Savings, and `audit verify --json` lists the ids of a period.';

/** Prints the savings or another figure of an enterprise, with the events that it follows from. */
export const explain = (path: string, enterprise: string, options: Options): Promise<void> =>
  withSource(path, async (source) => {
    await explainFrom(limitSource(source, options.to), enterprise, options);
    if (!options.json) console.log(describeUntil(options.to));
  });

async function explainFrom(source: Source, enterprise: string, { figure, json }: Options): Promise<void> {
  // Only enterprises, people and suppliers have names. Where an export lacks a name, the id is printed.
  const nameOf = (id: string) => (isPartyId(id) ? explained.nameOf(id) : undefined);
  const explained: Explained = new Explained(enterprise, (event) => describeEvent(event, { nameOf }));
  await forEachAuditInput(source, 'Calculating', (input) => explained.take(input));
  const { namesakes } = explained;
  if (namesakes.length > 1)
    throw new Failure(`Several enterprises are called ${enterprise}. Give the id of one: ${namesakes.join(', ')}.`);
  // An export for a permit hides some events, and has the figures of the permit's period in their place.
  const period = explained.ofPeriod;
  if (figure === 'savings') printSavings(enterprise, explained, json);
  else if (period && explained.hidden > 0)
    printFigureOfPeriod(figure, enterprise, period, explained.stepsInPeriod(figure), json);
  else if (figure === 'reliability') await printTrust(source, requireFigure(figure, enterprise, explained), json);
  else printFigure(figure, enterprise, requireFigure(figure, enterprise, explained), json);
}

function printSavings(enterprise: string, explained: Explained, json?: true): void {
  const period = explained.ofPeriod;
  const periodSavings = period && limitToFigure('savings', period);
  const { results } = explained;
  if (explained.savings.length === 0 && !results?.actions.length && !periodSavings?.figures.length)
    throw new Failure(`There are no savings of ${enterprise} up to that time. ${advice}`);
  if (json) {
    const { figures, savings: lines } = explained;
    console.log(
      JSON.stringify({
        formulaVersion: savings.formulaVersion,
        figures,
        savings: lines,
        results,
        period: periodSavings,
      }),
    );
    return;
  }
  for (const line of savingsInWords(explained, results)) console.log(line);
  // The period's own figures leave late entries out.
  if (periodSavings && !explained.hasLateEntries)
    console.log([periodHeading(periodSavings), ...figuresInWords(periodSavings)].join('\n'));
}

/** For each figure that can be asked for, the names of the figures of a permit's period that belong to it. */
const figuresOfPeriod = {
  savings: ['saved'],
  participation: ['actions'],
  reliability: ['kept', 'due'],
  balance: ['balance'],
};

const limitToFigure = (wantedFigure: Options['figure'], period: RecomputedPeriod): RecomputedPeriod => ({
  ...period,
  figures: period.figures.filter(({ figure }) => figuresOfPeriod[wantedFigure].includes(figure)),
});

/** Prints a figure for the period of an auditor's permit, where the events outside of the permit are hidden. */
function printFigureOfPeriod(
  figure: AskedFigure,
  enterprise: string,
  periodWithAllFigures: RecomputedPeriod,
  steps: readonly Step[],
  json?: true,
): void {
  const period = limitToFigure(figure, periodWithAllFigures);
  if (period.figures.length === 0 && steps.length === 0)
    throw new Failure(`There is no ${figure} of ${enterprise} in the period of the permit. ${advice}`);
  if (json) return console.log(JSON.stringify({ figure, period, steps }));
  const figures = period.figures.length > 0 ? figuresInWords(period) : [`  The ${figure} of ${enterprise} is zero.`];
  console.log([periodHeading(period), ...figures, ...steps.flatMap(stepLines)].join('\n'));
}

/** Returns a figure that is calculated from all events. @throws Failure if any event is hidden */
function requireFigure(figure: AskedFigure, enterprise: string, explained: Explained): ExplainedFigure {
  const { hidden } = explained;
  if (hidden > 0)
    throw new Failure(
      `${hidden} events are hidden here, so the ${figure} can’t be calculated. Export without --permit, or again with a permit that names no joint actions.`,
    );
  const explanation = explained.figure(figure);
  if (!explanation) throw new Failure(`There is no ${figure} of ${enterprise} up to that time. ${advice}`);
  return explanation;
}

function printFigure(figure: AskedFigure, enterprise: string, { value, steps }: ExplainedFigure, json?: true): void {
  if (json) return console.log(JSON.stringify({ figure, value, steps }));
  const text =
    figure === 'balance' ? formatFigure(value as Money) : describeParticipation(value as MemberParticipation);
  console.log(`The ${figure} of ${enterprise}: ${text}`);
  for (const line of steps.flatMap(stepLines)) console.log(line);
}

type MemberParticipation = Participation['members'][number] | undefined;

function describeParticipation(member: MemberParticipation): string {
  if (!member) return 'it is involved in no joint action.';
  const { invited, responded, committed, tookPart, obligations } = member;
  return `joint actions to which it was invited: ${invited}, answered: ${responded}, committed: ${committed}, with an obligation met: ${tookPart}. It met ${obligations.k} of ${obligations.n} obligations, on time or late.`;
}
