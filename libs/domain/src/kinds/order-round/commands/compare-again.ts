import { pick } from 'es-toolkit';
import { accept } from '@jointly/kernel';
import { requireExisting } from '../../../framework/existing';
import { systemOnly } from '../../../framework/system-only';
import { PriceAloneCorrected } from '../agreement/events';
import { withExtras } from '../extras/articles';
import { priceCorrectionFields } from '../price-list/corrected-price';
import { withCorrectedPrice } from '../price-list/price-list';
import { listChangedComparisons } from '../rules/comparing-again';
import { roundCommand, type RoundLookups } from './round-command';

/** It records nothing if the bills are compared with the present prices already, so it can be sent again. */
export const CompareRoundAgain = roundCommand({
  type: 'CompareRoundAgain',
  description: 'The system compares the bills of a round with a corrected price alone.',
  fields: { ...priceCorrectionFields, ...pick(PriceAloneCorrected.schema.properties, ['priceListIds']) },
  allowed: [systemOnly],
  allowedWhenClosed: true,
  decide: ({ data }, round, { priceList }: RoundLookups) => {
    if (!data.priceListIds.includes(round.priceListId)) return accept();
    // The list is corrected at the same time, so it may still have the wrong price.
    const { articles } = withCorrectedPrice(requireExisting(priceList.state), data);
    const members = listChangedComparisons(round, withExtras(round, articles));
    return members.length > 0
      ? accept({ type: 'RoundComparedAgain', data: { roundId: data.roundId, members } })
      : accept();
  },
});
