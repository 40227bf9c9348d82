import type { ServerClock } from '../../clock';
import type { PlayScene } from '../../founding';
import { cocoaFamilies, garmentMakers, textileMakers } from '../../story/equipment';
import { at, type Sharing } from './asset';
import { cuttingTableSteps, shareCuttingTable } from './cutting-table';
import { engineerSteps, shareEngineer } from './engineer';
import { nurserySteps, shareNursery } from './nursery';

export type SharedEquipment = Readonly<Record<'cuttingTable' | 'engineer' | 'nursery', Sharing>>;

/**
 * Three associations, one after another, share a machine of a chamber, the time of an engineer, and a nursery that
 * families own.
 */
export async function shareEquipment(playScene: PlayScene, clock: ServerClock): Promise<SharedEquipment> {
  const cuttingTable = await playScene(
    garmentMakers,
    'Garment makers share a machine',
    cuttingTableSteps,
    shareCuttingTable,
  );
  await clock.passTo(at({ offset: '+03:00' }, '03-26', '09:00'));
  const engineer = await playScene(textileMakers, 'Textile producers share an engineer', engineerSteps, shareEngineer);
  await clock.passTo(at({ offset: '-06:00' }, '04-14', '09:00'));
  const nursery = await playScene(cocoaFamilies, 'Cocoa families share a nursery', nurserySteps, shareNursery);
  return { cuttingTable, engineer, nursery };
}
