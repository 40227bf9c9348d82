// Mistakes in the prices that savings are measured against.
import * as domain from '@jointly/domain';
import { paper, price, supplierId, testAssociation } from '@jointly/domain/testing';
import { advance, anyBook } from '../moves/course';
import { machine } from '../moves/machine';
import { use } from '../moves/machine-bookings';
import { agree, openNextRound, round } from '../moves/round';
import { attempt } from '../play';
import { inPurchase } from './buying';
import { inCampaign } from './funded';
import { corrects, mistakeIn, reason, times, type Episode, type Mistakes } from './mistake';
import { inSale, wrongPrices } from './selling';

const foundMonthsLater = (episode: Episode): Episode => ({
  ...episode,
  act(play) {
    const actionId = episode.act(play);
    play.wait(61);
    return actionId;
  },
});

/** The list has evidence of its own. Without that, a raised price stays unproven, even after its correction. */
const twoRoundsOfOneList: Episode = {
  act(play) {
    const inBook = anyBook(play);
    const isAlwaysProven = true;
    agree(play, inBook, isAlwaysProven);
    advance(play, round, openNextRound(play, inBook));
    return advance(play, round, openNextRound(play, inBook));
  },
};

/** The machine is used once under each rate. The second rate is a real change, which the correction must leave alone. */
const usesUnderTwoRates: Episode = {
  act(play) {
    const stagesUntilInService = 3;
    const assetId = advance(play, machine, machine.open(play), stagesUntilInService);
    for (const amount of ['300', '320']) {
      // A booking begins at a whole minute, and a mistake moves the clock by a millisecond.
      const tomorrow = play.inDays(1);
      const quote = { rate: price(amount), source: 'A firm', quotedAt: play.now, evidence: paper };
      play.officer(domain.DeclareHireBaseline, { assetId, basis: 'HIRE_RATE', per: 'HOUR', ...quote });
      play.world.passTime(tomorrow);
      attempt(() => use(play, assetId));
    }
    return assetId;
  },
};

const flourPrices = { article: 'FLOUR', wrongPrice: price('52'), priceAlone: price('10') };

export const priceAloneMistakes: Mistakes = {
  'a price list has a wrong shop price': mistakeIn(domain.ImportPriceList, {
    episode: foundMonthsLater(twoRoundsOfOneList),
    spoil: ({ articles }) => ({
      articles: articles.map((article) =>
        article.code === flourPrices.article ? { ...article, priceAlone: flourPrices.wrongPrice } : article,
      ),
    }),
    withdraw({ play, wrong, answer, recorded }) {
      const priceListId = recorded('priceListId');
      const agreementId = domain.agreementIdOf(supplierId, wrong.book);
      const agreement = play.world.state<domain.AgreementState>(
        domain.supplyAgreementStream(testAssociation, agreementId),
      );
      // A list that no version names is only imported again.
      if (agreement.status === 'ABSENT' || !agreement.priceListIds.includes(priceListId)) return answer;
      return play.officer(domain.CorrectPriceAlone, { agreementId, priceListId, ...flourPrices, reason });
    },
  }),
  'a shop price is wrong': mistakeIn(domain.DeclareBaseline, {
    episode: foundMonthsLater(inPurchase()),
    spoil: (_right, factor) => ({ schedule: [{ from: '0', unitPrice: price(String(12 * factor)) }] }),
    correction: corrects('baselineId'),
  }),
  'a hire rate is wrong': mistakeIn(domain.DeclareHireBaseline, {
    episode: foundMonthsLater(usesUnderTwoRates),
    spoil: (_right, factor) => ({ rate: price(String(300 * factor)) }),
    correction: corrects('baselineId'),
  }),
  'a gate price is wrong': mistakeIn(domain.NoteGatePrices, {
    episode: foundMonthsLater(inSale()),
    spoil: wrongPrices,
    correction: ({ wrong }) => ({ wrongNotedAt: wrong.notedAt }),
  }),
  'a budget is wrong': mistakeIn(domain.ProposeCampaignBudget, {
    episode: foundMonthsLater(inCampaign()),
    spoil: ({ lines }) => ({ lines: lines.map((line) => ({ ...line, alone: times(10, line.amount) })) }),
    correction: () => ({ isCorrection: true }),
  }),
};
