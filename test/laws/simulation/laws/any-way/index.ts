// Law 12. The same purchase, sale, fair or use gives the same bills, tax, annual statements, savings and participation,
// in whichever way it is entered. Each way is played in a new association.
import { Dice } from '../../dice';
import { recordKinds } from '../../moves/record-statements';
import { requireSame, type Law, type Played } from '../law';
import { listRemarksOfAudit } from '../verdict';
import { anyCase, type Case, type Player } from './cases';
import { requireHledgerAgrees } from './journal';
import { requireNoTrust } from './no-trust';
import { readOutcome, type Outcome } from './outcome';
import { anyOverrun, requireSameWhoeverBears } from './overrun';
import { requireSameOnOwnMachine } from './own-machine';
import { beginCase, finishCase, listWays, playCase } from './playing';
import { withoutRounding } from './rounding';

/** Purchases and sales have the most variants, and so come more often. */
function chooseCase({ history, play }: Played): Case {
  const dice = new Dice(history.seed + 12);
  const papers = anyCase(dice, dice.pick([...recordKinds, 'PURCHASE', 'PURCHASE', 'SALE']), play.world.timeZone);
  const isTrade = papers.kind === 'PURCHASE' || papers.kind === 'SALE';
  if (!isTrade || dice.oneIn(2)) return papers;
  const isLastPurchase = papers.kind === 'PURCHASE' && papers.day === '2026-12-28';
  return { ...papers, rebate: 100, isCreditedNextYear: isLastPurchase && !papers.secondArticle && dice.oneIn(2) };
}

export const anyWay: Law = {
  title: 'Law 12, the way does not matter',
  needsNoHistory: true,
  async check(played) {
    // All scripted histories have the seed 0, and would repeat one case.
    if (played.history.seed === 0) return;
    const papers = chooseCase(played);
    await requireSameByEachWay(papers);
    if (!papers.bills.endsWith('written off')) await requireNoTrust(papers);
    if (papers.kind === 'MACHINE') await requireSameOnOwnMachine(papers);
    if (papers.kind === 'CAMPAIGN') await requireSameWhoeverBears(papers, anyOverrun(new Dice(played.history.seed)));
  },
};

export const anyWayInHledger: Law = {
  title: 'Law 12, hledger agrees with the statements',
  needsNoHistory: true,
  isSlow: true,
  async check(played) {
    if (played.history.seed === 0) return;
    const papers = chooseCase(played);
    const [, enter] = new Dice(played.history.seed).pick(listWays(papers));
    await requireHledgerAgrees(playCase(papers, enter));
  },
};

/** Compares each way with the first. @returns the outcome of the first */
export async function requireSameByEachWay(papers: Case): Promise<Outcome | undefined> {
  let first: { readonly name: string; readonly outcome: Outcome } | undefined;
  for (const [name, enter] of listWays(papers)) {
    const { play, outcome } = await playAndRead(papers, enter);
    requireSame(`The refusals ${name}`, [...play.refusals], [], play);
    requireSame(`The audit ${name}`, listRemarksOfAudit(play.world.log), [], play);
    first ??= { name, outcome };
    const subject = `The case ${JSON.stringify(papers)}\nThe figures ${name}, against those ${first.name}`;
    requireSame(subject, withoutRounding(outcome, first.outcome, papers), first.outcome, play);
  }
  return first?.outcome;
}

/** While a buyer still owes a rest, only the gains are read. A record has credited the members with that rest already. */
async function playAndRead(papers: Case, enter: Player) {
  const play = beginCase(papers, enter);
  const meanwhile = Object.entries(papers.shortfall ? await readOutcome(play) : {})
    .filter(([name]) => /incomeAlone|incomeTogether|softSaved|borneByAssociation| saved|took part|TAX/.test(name))
    .map(([name, amount]) => [`meanwhile ${name}`, amount]);
  const outcome: Outcome = { ...(await readOutcome(finishCase(papers, play))), ...Object.fromEntries(meanwhile) };
  return { play, outcome };
}
