// The pages of one round for officers.
import type { Page } from '../../../page';
import { editPlacesPage } from '../places/edit';
import { placesPage } from '../places/tab';
import { extrasPage } from '../extras/page';
import { basketsPage, unansweredMembersPage } from './baskets';
import { billingPage } from './billing';
import { emptiesPage } from './empties';
import { emptiesByDepositPage } from './empties-by-deposit';
import { invoicePage } from './invoice';
import { leftoversPage } from './leftovers';
import { meetingPage } from './meeting';
import { memberPage } from './member';
import { movePage } from './move';
import { overviewPage } from './overview';
import { slipsPage } from './slips';
import { purchaseOrderPage } from './purchase-order';
import { priceCorrectionPage } from './price-correction';
import { loadRound } from './query';
import { receiptPage } from './receipt';
import type { RoundPage } from './head';
import { invoiceCorrectionPage } from './invoice-correction';
import { returnPage } from './return';

/** The pages by the part of the path that follows the round's id. Any other part shows the overview. */
const pagesByPart: Record<string, RoundPage> = {
  baskets: basketsPage,
  'no-answer': unansweredMembersPage,
  places: placesPage,
  'edit-places': editPlacesPage,
  meeting: meetingPage,
  members: memberPage,
  move: movePage,
  order: purchaseOrderPage,
  receipt: receiptPage,
  slips: slipsPage,
  leftovers: leftoversPage,
  extras: extrasPage,
  empties: emptiesPage,
  'empties-by-deposit': emptiesByDepositPage,
  invoice: invoicePage,
  correct: invoiceCorrectionPage,
  return: returnPage,
  price: priceCorrectionPage,
  billing: billingPage,
};

/** These pages show no lines of the order. To keep the query small, at most one line is loaded for them. */
const partsWithoutLines = ['invoice', 'slips', 'move'];

export const staffPage: Page = async (visit, id = '', part = '', ...rest) => {
  const round = await loadRound(visit, id, { mostLines: partsWithoutLines.includes(part) ? 1 : null });
  if (!round) return undefined;
  const namedPage = Object.hasOwn(pagesByPart, part) ? pagesByPart[part] : undefined;
  const page = namedPage ?? overviewPage;
  return page(visit, round, ...rest);
};
