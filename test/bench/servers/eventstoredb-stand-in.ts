import { startStandIn } from '../../storage/eventstoredb/stand-in/stand-in';

const [appendDelay = 0, readDelay = 0] = process.argv.slice(2).map(Number);

/** The arguments are the milliseconds after which it answers appends and reads. */
void startStandIn().then(({ url, faults }) => {
  Object.assign(faults, { delay: appendDelay, readDelay });
  process.send!(url);
});
