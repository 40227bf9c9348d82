import { Command } from 'commander';
import { withAdvice } from '../backup/with-advice';
import { dataDirectory, eventStoreUrl } from '../options';
import { backup, restore, restored, verify } from '../store/backup';
import { printLostEvents } from '../store/lost/print';
import { migrate } from '../store/migrate';
import { scavenge } from '../store/scavenge';

const defaultUrlHelp = 'without it, JOINTLY_EVENT_STORE_URL';

/** `jointly store backup|verify|restore|restored|lost|scavenge|migrate` works on the event log as a whole. */
export const storeCommand = (): Command =>
  new Command('store')
    .description('manage the event log')
    .addCommand(
      new Command('backup')
        .description(
          'back up the embedded log, also while the server runs; it has no keys and no papers, unlike `jointly backup create`',
        )
        .argument('<directory>', 'the directory for the backup; it must not have another backup')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(backup),
    )
    .addCommand(
      new Command('verify')
        .description('check every event, sequence, hash tree and paper, also while the server runs')
        .argument('[backup]', 'the directory of a backup; without it, the log')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(withAdvice(verify)),
    )
    .addCommand(
      new Command('restore')
        .description('replace the embedded log by a backup; the server has to be stopped')
        .argument('<backup>', 'the directory of the backup')
        .option('--replace', 'keep the present log under another name and replace it')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(restore),
    )
    .addCommand(
      new Command('restored')
        .description('record that the EventStoreDB server was restored from a backup; every server has to be stopped')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(restored),
    )
    .addCommand(
      new Command('lost')
        .description('print the events that a restore has lost, in the words of the history')
        .argument('[earlier]', 'the folder or log file that a restore set aside; without it, the command finds them')
        .option('--association <id>', 'print only those of this association')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action(printLostEvents),
    )
    .addCommand(
      new Command('scavenge')
        .description('remove the keys of erased people from the disks of EventStoreDB; needs an administrator’s login')
        .addOption(eventStoreUrl())
        .action(scavenge),
    )
    .addCommand(
      new Command('migrate')
        .description('copy the log to another store and compare both; the server has to be stopped')
        .addOption(dataDirectory())
        .option('--from <url>', `where the log is: sqlite: (in the data directory) or esdb://…; ${defaultUrlHelp}`)
        .option('--to <url>', `where it is to be: nothing yet, or the beginning of this log; ${defaultUrlHelp}`)
        .action(migrate),
    );
