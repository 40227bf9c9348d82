// The order of the demonstration's stories. They share one clock, which only moves forward.
import { instant } from '@jointly/kernel';
import { openLocalIssuer } from '@jointly/privacy';
import { isCaughtUp, type Progress } from '@jointly/terminal';
import { ServerClock } from './clock';
import { createActorFactory, foundAssociation, createScenePlayer } from './founding';
import { findUndecidedMember, type Played } from './guests';
import { eventually } from './play/questions';
import { foundCompany, foundOtherConsortia } from './play/consortium/story';
import { shareEquipment } from './play/equipment/story';
import { foundExportCompany } from './play/export-company/story';
import { goToFair } from './play/fair';
import { markShoes } from './play/mark';
import { recordPastActions } from './play/past-actions';
import { electLeader, inviteAuditor } from './play/people';
import { planAhead, prepareRefinery, revisePlan } from './play/programme';
import { orderSupplies } from './play/rounds';
import { sellCocoa } from './play/sale';
import { splitReceipt, suggestPurchase } from './play/started-by-members';
import { playOilPressersYear } from './play/story';
import { foundWeavers } from './play/weavers';
import { listCocoaSights, listCompanySights, type Sight } from './start-page/sights';
import { oilProducers } from './story/association';

/**
 * A Monday. The story begins with the founding of companies, an association and a quality mark; then members share
 * machines and a nursery, sell cocoa and go to a fair; then oil pressers buy seed and packaging for a year. Weavers
 * follow their plan during all that time.
 */
export const storyBegins = '2024-01-01T06:00:00.000Z';
const sharingBegins = instant('2025-03-03T06:00:00.000Z');
const purchasesBegin = instant('2025-05-12T06:00:00.000Z');

/** Connects to the server on which the stories will play. */
export async function prepareStage(url: string, directory: string) {
  const createActor = createActorFactory(url, await openLocalIssuer(directory));
  const { token: operatorToken } = await createActor(oilProducers.association.id, 'operator');
  const clock = await ServerClock.of(url, operatorToken);
  return { url, directory, createActor, operatorToken, clock };
}

export type Stage = Awaited<ReturnType<typeof prepareStage>>;

/**
 * Plays the stories of all associations in the order of their dates, and waits until the read models show them.
 * @param offer lets visitors into an association. No story may act in it afterwards, since a visitor can change anything.
 */
export async function playAllStories(
  { url, directory, createActor, operatorToken, clock }: Stage,
  progress: Progress,
  offer: (sights: readonly Sight[]) => Promise<void>,
): Promise<Played> {
  const playScene = createScenePlayer(createActor, clock, progress);
  const weavers = await foundWeavers(playScene, createActor);
  const company = await foundCompany(playScene);
  await offer(listCompanySights(company));
  const consortia = { company, ...(await foundOtherConsortia(playScene)) };
  const mark = await markShoes(consortia.guarantees.cast, clock, progress);
  const exporters = await foundExportCompany(playScene);

  await clock.passTo(sharingBegins);
  const equipment = await shareEquipment(playScene, clock);
  const saleId = await sellCocoa(equipment.nursery.cast, clock, progress);
  await offer(listCocoaSights(equipment.nursery, saleId));
  const campaignId = await goToFair(equipment.cuttingTable.cast, clock, progress);

  await clock.passTo(purchasesBegin);
  progress.begin('Fifty oil producers found their association', oilProducers.members.length);
  const cast = await foundAssociation(oilProducers, createActor, () => progress.step());
  progress.end();
  await planAhead(cast);
  const leader = await electLeader(cast, clock);
  const story = await playOilPressersYear(cast, clock, progress);
  await revisePlan(cast, [...story.settled, story.failed]);
  await prepareRefinery(cast, clock.now);
  const auditor = await inviteAuditor(cast, clock, createActor);
  await orderSupplies(consortia.guarantees.cast, clock, progress);
  await recordPastActions(equipment.cuttingTable.cast, clock);
  const split = await splitReceipt(cast, clock, findUndecidedMember(cast));
  const suggestionId = await suggestPurchase(cast);

  await waitForReadModels(url);
  return {
    url,
    directory,
    cast,
    leader,
    auditor,
    consortia,
    exporters,
    weavers,
    equipment,
    saleId,
    campaignId,
    mark,
    operatorToken,
    story,
    split,
    suggestionId,
    now: clock.now,
  };
}

export function waitForReadModels(url: string): Promise<true> {
  const failureReason = 'the read models do not catch up';
  const askAgain = undefined;
  return eventually(failureReason, async () => ((await isCaughtUp(url)) ? true : askAgain));
}
