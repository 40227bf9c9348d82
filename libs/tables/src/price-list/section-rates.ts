// A section of a price list can have a tax rate of its own. The person gives it, or the supplier's last list shows it.
import { uniq } from 'es-toolkit';
import { decimal, estimateFigure } from './figures';
import type { KnownArticle, PriceLine, PriceListKnown, PriceTable } from './meanings';

const mostOfferedSections = 180;

/** "Drinks · Wine" gives "Drinks" and "Drinks · Wine". */
function listLevels(section: string): string[] {
  const parts = section ? section.split(' · ') : [];
  return parts.map((_, index) => parts.slice(0, index + 1).join(' · '));
}

/** Returns the percentages in each top section of the last list, if that list's rates went by section. */
function findLastRates(articles: readonly KnownArticle[]): Map<string, string[]> | undefined {
  const findTop = ({ section }: KnownArticle) => listLevels(section ?? '')[0] ?? '';
  const toPercent = ({ taxRate = '0' }: KnownArticle) => decimal(Number(taxRate) * 100);
  const rates = new Map<string, string[]>();
  for (const article of articles)
    rates.set(findTop(article), uniq([...(rates.get(findTop(article)) ?? []), toPercent(article)]));
  const uniformRates = [...rates.values()].filter(({ length }) => length === 1).flat();
  return uniq(uniformRates).length > 1 ? rates : undefined;
}

/** Lists the percentages that were given for all rows, for this list or the last. */
function listGeneralRates({ report }: PriceTable, { taxRate }: PriceListKnown): string[] {
  const answers = [report.given('ALL:tax'), report.earlier('ALL:tax'), report.given('TAX_RATE')];
  const percentages = answers.flatMap((answer) => (answer ? estimateFigure(answer.replace('%', '')) : []));
  return [...percentages, ...(taxRate ? [Number(taxRate) * 100] : [])].map((percent) => decimal(percent));
}

/**
 * Returns the function that finds the question for the rate of a row's section. It finds none if the general rate
 * applies. A preview offers a question for each section, with an empty answer if nobody has to answer it.
 */
export function sectionRateFinder(table: PriceTable, known: PriceListKnown, hasOwnRates: boolean) {
  const { report } = table;
  const lastRates = hasOwnRates ? undefined : findLastRates(known.earlier ?? []);
  const generalRates = listGeneralRates(table, known);
  const toCode = (name: string) => `TAX_OF:${name}`;
  const mayOffer = () => known.isPreview && report.questions.length < mostOfferedSections;

  /** Asks about a section that is new or had another rate. A program's own general rate counts, with a remark. */
  function compareWithLastList(line: PriceLine, name: string) {
    const [proposed, secondRate] = lastRates?.get(name) ?? [];
    if (!lastRates || secondRate || (proposed && generalRates.includes(proposed))) return undefined;
    if (!known.isPreview && (generalRates.length > 0 || !proposed)) {
      line.doubt('TAX_GUESSED', 'section');
      return undefined;
    }
    report.ask(toCode(name), [], { name }, proposed);
    return { code: toCode(name), proposed };
  }

  return (line: PriceLine, section: string) => {
    const levels = listLevels(section);
    const answered = levels.findLast((name) => report.given(toCode(name)));
    const [top] = levels;
    // A preview settles the top section at its first row, since an offered question can't get a proposal later.
    const isUnsettled = top && (known.isPreview ? !report.given(toCode(top)) : !answered);
    const question = isUnsettled ? compareWithLastList(line, top) : undefined;
    for (const name of levels) if (report.given(toCode(name)) || mayOffer()) report.ask(toCode(name), [], { name }, '');
    return answered ? { code: toCode(answered), proposed: undefined } : question;
  };
}
