// The upkeep tab of a shared asset shows its meter, its maintenance, and the list of meter readings.
import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Figure, Form, Input, loadPage, MenuForm, ReasonField, Table } from '../../components';
import { CorrectedInput } from '../../parts/corrections/compared-figures';
import { maintenanceSection } from './maintenance';
import { decidesOn, isKeeper } from './missed';
import { correctableSince } from './use-forms';
import type { AssetProps, Asset } from './asset.query';
import { WhenField } from './exchanges';
import type { MemberVisit } from '../../visit';
import { useAssetVisit } from './asset-visit';

const readingsDocument = graphql(`
  query MeterReadings($id: ID!, $first: Int!, $after: String) {
    sharedAsset(id: $id) {
      readings(first: $first, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          at
          of
          reading
          booking {
            enterprise {
              id
              name
            }
          }
        }
      }
    }
  }
`);

export async function upkeepTab(visit: MemberVisit, asset: Asset) {
  const maintenance = await maintenanceSection(visit, asset);
  // The tab shows only the maintenance if the asset has no meter, or if the viewer may not see the meter's reading.
  if (!asset.meterUnit || asset.meter === null) return maintenance;
  return (
    <>
      <Meter asset={asset} reading={asset.meter} unit={asset.meterUnit} />
      {maintenance}
      {await readingsSection(visit, asset, asset.meterUnit)}
    </>
  );
}

function Meter({ asset, reading, unit }: AssetProps & { readonly reading: string; readonly unit: string }) {
  const { t, format } = useAssetVisit();
  return (
    <Card title={t('equipment.meter')}>
      <Figure value={format.number(reading)} unit={unit} />
      {maySend(asset, 'recordMeterReading') && (
        <Form
          mutation="recordMeterReading"
          values={{ assetId: asset.id }}
          submit={t('equipment.recordReading')}
          look={asset.maintenancePlan?.due ? 'plain' : 'primary'}
        >
          <Input name="reading" label={t('equipment.meterReading', { unit })} expected={asset.meter} />
          <WhenField asset={asset} />
        </Form>
      )}
    </Card>
  );
}

type Reading = NonNullable<ResultField<typeof readingsDocument, 'sharedAsset'>['readings']>['nodes'][number];

/** The entry that corrects a reading. It is left out if the reading is too old, or if the viewer may not correct it. */
function CorrectReading({ asset, of: { id, at, reading, booking } }: AssetProps & { readonly of: Reading }) {
  const visit = useAssetVisit();
  const { t } = visit;
  const unit = asset.meterUnit ?? '';
  // Recent readings can be corrected. The meter's present reading can be corrected however old it is, unless it belongs
  // to a booking and so to a bill.
  const isRecent = at >= correctableSince(visit);
  const isPresentReadingWithoutBill = !booking && reading === asset.meter;
  if (!isRecent && !isPresentReadingWithoutBill) return null;
  // Custodians and coordinators may correct a reading, unless they act for the member that booked.
  const bookedByNobody = { enterprise: null };
  if (!decidesOn(visit, asset, booking ?? bookedByNobody)) return null;
  const inputTexts = {
    label: t('equipment.meterReading', { unit }),
    follows: booking ? t('funding.follows.reading') : undefined,
  };
  return (
    <MenuForm title={t('mend.correct')} mutation="correctMeterReading" row={id} values={{ readingId: id }}>
      <CorrectedInput name="reading" unit={unit} value={reading} {...inputTexts} />
      <ReasonField />
    </MenuForm>
  );
}

async function readingsSection(visit: MemberVisit, asset: Asset, unit: string) {
  const { t, format } = visit;
  const { id } = asset;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await visit.query(readingsDocument, { id, first, after })).sharedAsset?.readings,
  );
  return (
    <Table
      title={t('equipment.readings')}
      rows={rows}
      download="readings"
      fileUnit={unit}
      columns={{
        day: {
          label: t('common.date'),
          day: 'at',
          cell: ({ at }) => format.shortDay(at),
          note: ({ at }) => format.time(at),
        },
        occasion: {
          label: t('equipment.occasion'),
          value: ({ of }) => t(`equipment.occasions.${of}`),
          note: ({ booking }) => booking?.enterprise?.name,
        },
        reading: {
          label: t('equipment.meterReading', { unit }),
          value: ({ reading }) => Number(reading),
          place: 'key',
        },
      }}
      menu={isKeeper(visit, asset) && ((reading) => <CorrectReading asset={asset} of={reading} />)}
    />
  );
}
