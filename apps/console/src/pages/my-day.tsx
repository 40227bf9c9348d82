import type { Server } from '@jointly/console-contract';
import { graphql } from '../api/graphql';
import { PageHeader, type PageContent } from '../frame';
import { memberOf } from '../member';
import { takesPart, type Visit } from '../visit';
import { dayIn, Totals } from './totals';
import { toDosOf } from './to-do';
import { toDoFields } from './to-do.query';
import { joinWithCommas } from '../texts/join-with-commas';

const document = graphql(
  `
    query MyDay($quarter: DateTime!) {
      totals: quarterTotals(at: $quarter) {
        members
        takingPart
        saved {
          amount
          currency
        }
      }
      me {
        toDo {
          ...ToDoFields
        }
      }
      stuck {
        ...ToDoFields
        beganAt
        persons {
          id
          name
          phone
        }
      }
    }
  `,
  [toDoFields],
);

/**
 * `/my-day`: what waits for others, since when and whom to call, and how much waits for the person, in all associations
 * in which this browser is signed in.
 */
export async function myDay(visit: Visit, server: Server): Promise<PageContent> {
  const { t, format } = visit;
  // Any moment in the quarter selects it.
  const quarter = `${dayIn(visit)}T12:00:00Z`;
  const members = await Promise.all(
    (await server.everywhere()).map(({ association, ask }) => memberOf({ ...server, ask }, visit, association)),
  );
  const groups = await Promise.all(
    members.filter(takesPart).map(async (member) => {
      return { member, name: member.who.association?.name, ...(await member.query(document, { quarter })) };
    }),
  );
  const stuckTasks = groups
    .flatMap(({ member, name, stuck }) =>
      (stuck ?? []).flatMap((task) => toDosOf(member, [task]).map((toDo) => ({ ...task, ...toDo, name }))),
    )
    .sort((one, other) => ((one.beganAt ?? '') < (other.beganAt ?? '') ? -1 : 1))
    // Payments that wait are one task, which began with the first of them.
    .filter(
      (one, place, all) => all.findIndex(({ title, href }) => title === one.title && href === one.href) === place,
    );
  return {
    title: t('myDay.title'),
    body: (
      <>
        <PageHeader title={t('myDay.title')} />
        <section>
          <h2>{stuckTasks.length > 0 ? t('myDay.waitingForOthers') : t('myDay.nothingWaitingForOthers')}</h2>
          <ul class="rows">
            {stuckTasks.map(({ title, as: about, href, beganAt, persons, name: association }) => (
              <li class="item">
                <span>
                  <a href={href}>{title}</a>
                  <small>
                    {joinWithCommas(
                      about,
                      association,
                      beganAt && t('myDay.waitingSince', { day: format.day(beganAt) }),
                    )}
                  </small>
                </span>
                <span>
                  {persons.map((one) => (
                    <small>{one.phone ? <a href={`tel:${one.phone}`}>{one.name}</a> : one.name}</small>
                  ))}
                </span>
              </li>
            ))}
          </ul>
        </section>
        <section>
          <ul class="rows">
            {groups.map(({ member, name: association, me }) => (
              <li>
                <a href={member.linkTo()}>{association}</a>
                <span>{t('myDay.taskCount', { count: toDosOf(member, me?.toDo ?? []).length })}</span>
              </li>
            ))}
          </ul>
          <a href="/enter">{t('myDay.signInElsewhere')}</a>
        </section>
        <Totals visit={visit} groups={groups} />
      </>
    ),
  };
}
