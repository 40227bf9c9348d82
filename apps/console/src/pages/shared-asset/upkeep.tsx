// The meter, the maintenance and the damage of an asset.
import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import {
  Badge,
  Card,
  Columns,
  EmptyState,
  Facts,
  Figure,
  Form,
  Input,
  LinkButton,
  loadPage,
  Row,
  Stack,
  Table,
  Timeline,
} from '../../components';
import { PartLink } from '../../parts/funding/part-link';
import type { AssetProps, Asset } from './asset.query';
import { WhenField } from './exchanges';
import { type MemberVisit, VisitContext } from '../../visit';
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
              name
            }
          }
        }
      }
    }
  }
`);

const document = graphql(`
  query Upkeep($id: ID!) {
    sharedAsset(id: $id) {
      maintenancePlan {
        everyDays
        everyUnits
      }
      maintenance(first: 10) {
        nodes {
          title
          note
          start
          status
        }
      }
      damages {
        at
        summary
      }
    }
  }
`);

type Upkeep = ResultField<typeof document, 'sharedAsset'>;

export async function upkeepTab(visit: MemberVisit, asset: Asset) {
  const upkeep = (await visit.query(document, { id: asset.id })).sharedAsset!;
  const maintenance = <Maintenance asset={asset} upkeep={upkeep} />;
  // The meter is null also for viewers who may not see it.
  if (!asset.meterUnit || asset.meter === null) return maintenance;
  return (
    <Columns hasAside>
      <Stack>
        <Meter asset={asset} />
        {await readings(visit, asset)}
      </Stack>
      <Stack>{maintenance}</Stack>
    </Columns>
  );
}

function Meter({ asset }: AssetProps) {
  const { t, format } = useAssetVisit();
  const unit = asset.meterUnit!;
  return (
    <Card title={t('equipment.meter')}>
      <Figure value={format.number(asset.meter!)} unit={unit} />
      {maySend(asset, 'recordMeterReading') && (
        <Form mutation="recordMeterReading" values={{ assetId: asset.id }} submit={t('equipment.recordReading')}>
          <Input name="reading" label={t('equipment.meterReading', { unit })} expected={asset.meter} />
          <WhenField asset={asset} />
        </Form>
      )}
    </Card>
  );
}

async function readings(visit: MemberVisit, asset: Asset) {
  const { t, format } = visit;
  const { id, meterUnit } = asset;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await visit.query(readingsDocument, { id, first, after })).sharedAsset?.readings,
  );
  return (
    <Table
      title={t('equipment.readings')}
      rows={rows}
      download="readings"
      fileUnit={meterUnit!}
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
          label: t('equipment.meterReading', { unit: meterUnit! }),
          value: ({ reading }) => Number(reading),
          place: 'key',
        },
        actions: maySend(asset, 'recordMeterReading') && {
          label: t('equipment.booking.actions'),
          cell: (one) => (
            <PartLink actionId={id} command="correctMeterReading" part={{ readingId: one.id }}>
              {t('equipment.correct')}
            </PartLink>
          ),
          place: 'end',
        },
      }}
    />
  );
}

function Maintenance({ asset, upkeep }: AssetProps & { readonly upkeep: Upkeep }) {
  const visit = useAssetVisit();
  const { t, format, linkTo } = visit;
  const { maintenancePlan: plan, maintenance, damages } = upkeep;
  const commands = (
    ['scheduleMaintenance', 'completeMaintenance', 'setMaintenancePlan', 'reportDamage'] as const
  ).filter((command) => maySend(asset, command));
  const work = maintenance.nodes.map(({ title, note, start, status }) => ({
    at: start,
    text: (
      <>
        {title ?? t('equipment.costs.MAINTENANCE')}{' '}
        <Badge tone={status === 'SCHEDULED' ? 'wait' : undefined}>{t(`equipment.work.${status}`)}</Badge>
      </>
    ),
    note,
  }));
  const damage = (damages ?? [])
    .slice(-10)
    .map(({ at, summary }) => ({ at, text: t('equipment.conditions.DAMAGED'), note: summary }));
  const entries = [...work, ...damage].sort((one, other) => other.at.localeCompare(one.at));
  return (
    <Card title={t('equipment.costs.MAINTENANCE')}>
      {plan && (
        <Facts
          of={[
            [t('equipment.everyDays'), plan.everyDays],
            [
              t('equipment.everyUnits'),
              plan.everyUnits && `${format.number(plan.everyUnits)} ${asset.meterUnit ?? ''}`,
            ],
          ]}
        />
      )}
      {entries.length > 0 ? (
        <VisitContext.Provider value={visit}>
          <Timeline entries={entries} />
        </VisitContext.Provider>
      ) : (
        <EmptyState icon="settings" title={t('equipment.noMaintenance')} />
      )}
      <Row>
        {commands.map((command) => (
          <LinkButton href={linkTo('actions', asset.id, command)}>{t(`command.${command}`)}</LinkButton>
        ))}
      </Row>
    </Card>
  );
}
