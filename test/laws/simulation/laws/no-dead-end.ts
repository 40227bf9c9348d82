// Law 5. From any state, the people who exist can end each joint action or call it off, and settle each bill.
import { finishEverything } from '../endings/everything';
import { Breach, type Law } from './law';

export const noDeadEnd: Law = {
  title: 'Law 5, no dead end',
  async check({ history, play }) {
    const { finished, stuck } = await finishEverything(play, history.seed);
    const refusals = [...finished.refusals].map(([type, { message }]) => `${type} is refused: ${message}`);
    if (stuck.length > 0) throw new Breach([...stuck.slice(0, 8), ...refusals].join('\n  '), finished);
  },
};
