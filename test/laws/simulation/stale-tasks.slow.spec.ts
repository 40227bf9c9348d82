// Each of these histories broke law 17: it left something on Home for ever, or gave a task that was refused.
import { homeStaysFresh } from './laws/tasks/home';
import { tasksCanBeDone } from './laws/tasks/open-tasks';
import { replaySaved, type SavedHistory } from './saved';

const histories: Record<string, SavedHistory> = {
  'a group has only recorded past actions for months': {
    law: homeStaysFresh,
    seed: 0,
    steps: [['record', 'a member objects', 641663, 'after a rejection']],
  },
  'a round has to be billed again, and its corrected receipt is below the invoice': {
    law: tasksCanBeDone,
    seed: 0,
    steps: [
      ['round', 'crates are given up by mistake', 0, 'plainly'],
      ['round', 'the receipt is corrected', 549924, 'plainly'],
    ],
  },
  'a fair is called off after a member’s share was written off': {
    law: homeStaysFresh,
    seed: 431001,
    timeZone: 'Africa/Dakar',
    steps: [
      ['lateness', 'the wrong member is credited, and that is corrected late', 999998, 'twice'],
      ['payments', 'a member pays the supplier directly', 999982, 'plainly'],
      ['payments', 'a debt is written off', 12, 'plainly'],
      ['lateness', 'a friend enters a payment, and reverses it late', 8, 'plainly', 'only prepares'],
    ],
  },
};

it.each(Object.entries(histories))('Every task can be done and ends if %s', async (_title, history) => {
  expect(await replaySaved(history)).toBeUndefined();
});
