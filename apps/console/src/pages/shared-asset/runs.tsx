import { graphql, type ResultField } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { EmptyState, LinkButton, loadPage, Row, Table } from '../../components';
import { PartLink } from '../../parts/funding/part-link';
import type { Asset } from './asset.query';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query JointRuns($id: ID!, $first: Int!, $after: String) {
    sharedAsset(id: $id) {
      runs(first: $first, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          id
          title
          start
          end
          status
          capacity {
            value
            unit
          }
          joined {
            value
            unit
          }
          estimatedCost {
            amount
            currency
          }
          parts {
            enterprise {
              id
            }
            quantity {
              value
              unit
            }
          }
        }
      }
    }
  }
`);

type Run = ResultField<typeof document, 'sharedAsset'>['runs']['nodes'][number];

const tones = { JOINING: 'wait', READY: 'good', COMPLETED: undefined, CANCELLED: undefined } as const;

/** The runs in which several members use the asset together and share the cost. */
export async function runsTab(visit: MemberVisit, asset: Asset) {
  const { t, format, firm, linkTo } = visit;
  const { id } = asset;
  const rows = await loadPage(
    visit,
    async ({ first, after }) => (await visit.query(document, { id, first, after })).sharedAsset?.runs,
  );
  const ownPart = ({ parts }: Run) => firm && parts.find(({ enterprise }) => enterprise?.id === firm.id);
  const maySchedule = maySend(asset, 'scheduleRun');
  const commandsOn = (run: Run) => {
    if (firm) return run.status === 'JOINING' ? ([ownPart(run) ? 'leaveRun' : 'joinRun'] as const) : [];
    const byStatus = {
      JOINING: ['cancelRun'],
      READY: ['completeRun', 'cancelRun'],
      COMPLETED: ['correctRunCost'],
      CANCELLED: [],
    } as const;
    return maySchedule ? byStatus[run.status] : [];
  };
  return (
    <Table
      title={t('equipment.tabs.runs')}
      action={
        maySchedule && <LinkButton href={linkTo('actions', id, 'scheduleRun')}>{t('command.scheduleRun')}</LinkButton>
      }
      rows={rows}
      empty={
        <EmptyState icon="people" title={t('equipment.runs.none')}>
          {t('equipment.runs.help')}
        </EmptyState>
      }
      columns={{
        title: {
          label: t('common.name'),
          value: 'title',
          note: (run) => `${format.shortDay(run.start)}, ${format.span(run)}`,
        },
        status: {
          label: t('funding.status'),
          cell: ({ status }) => t(`equipment.runs.${status}`),
          tone: ({ status }) => tones[status],
          place: 'key',
        },
        own: firm && { label: firm.name, value: (run) => ownPart(run)?.quantity },
        joined: !firm && { label: t('equipment.runs.joined'), value: 'joined' },
        capacity: { label: t('equipment.runs.capacity'), value: 'capacity' },
        cost: { label: t('equipment.runs.estimate'), value: 'estimatedCost' },
        actions: {
          label: t('equipment.booking.actions'),
          cell: (run) => (
            <Row>
              {commandsOn(run).map((command) => (
                <PartLink actionId={id} command={command} part={{ runId: run.id }}>
                  {t(`command.${command}`)}
                </PartLink>
              ))}
            </Row>
          ),
          place: 'end',
        },
      }}
    />
  );
}
