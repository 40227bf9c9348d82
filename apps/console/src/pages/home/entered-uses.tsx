// Tells a member of the uses that others entered for it from a logbook, since it may get no messages.
import { days } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { joinWithCommas } from '../../texts/join';
import { useMemberVisit, type Firm, type MemberVisit } from '../../visit';

const document = graphql(`
  query EnteredUses {
    myBookings(last: 50, statuses: [BILLED]) {
      nodes {
        id
        start
        end
        enteredAt
        dispute {
          reason
        }
        enterprise {
          id
        }
        asset {
          id
          title
          timeZone
        }
      }
    }
  }
`);

const shownMs = days(14);

/** Those that were entered lately and are not disputed, the latest use first. */
export async function loadEnteredUses(visit: MemberVisit, firm: Firm): Promise<ToDo[]> {
  const { format, linkAs } = visit;
  const { myBookings } = await visit.query(document, {});
  return (myBookings?.nodes ?? []).toReversed().flatMap(({ asset, enterprise, enteredAt, dispute, ...time }) => {
    const isNew = enteredAt && Date.parse(format.now) - Date.parse(enteredAt) < shownMs;
    if (!isNew || dispute || !asset || enterprise?.id !== firm.id) return [];
    const local = format.inZone(asset.timeZone);
    return {
      title: joinWithCommas(asset.title, local.day(time.start), local.span(time)),
      about: visit.t('home.enteredUses.help'),
      href: linkAs(firm.id, 'equipment', asset.id, 'uses'),
      icon: 'equipment' as const,
    };
  });
}

export function EnteredUses({ all }: { readonly all: readonly ToDo[] }) {
  const { t } = useMemberVisit();
  if (all.length === 0) return null;
  return (
    <Card title={t('home.enteredUses.title')} isFlush>
      <ToDos all={all} />
    </Card>
  );
}
