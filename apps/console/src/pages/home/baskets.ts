// What a member's home page says about its baskets.
import { compact } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { ToDo } from '../../parts/tasks/to-do';
import { joinWithDots } from '../../texts/join';
import type { Firm, MemberVisit } from '../../visit';

const document = graphql(`
  query HomeBaskets($firm: ID!) {
    enterprise(id: $firm) {
      basketOverview {
        open {
          status
        }
        ordered {
          place {
            name
          }
          round {
            id
            title
            deliveryAt
            receivedAt
            pickUp
          }
        }
      }
    }
  }
`);

/** `pickups` has a task for each basket whose goods are due today, or came late and arrived today. */
export async function loadBaskets({ t, format, query, linkAs }: MemberVisit, firm: Firm) {
  const data = await query(document, { firm: firm.id });
  const { open, ordered } = unlessWithheld(() => data.enterprise?.basketOverview) ?? { open: [], ordered: [] };
  const pickups = ordered.flatMap(({ round, place }): ToDo[] => {
    if (!round) return [];
    const { id, title, deliveryAt, receivedAt, pickUp } = round;
    const at = compact([deliveryAt, receivedAt]).toSorted().at(-1);
    if (!at || format.dayAndYear(at) !== format.dayAndYear(format.now)) return [];
    const href = linkAs(firm.id, 'rounds', id);
    return [{ title: t('task.collect', { title }), as: joinWithDots(place?.name, pickUp), href, icon: 'basket' }];
  });
  return { pickups, count: open.length + ordered.length };
}
