import { Command, Option } from 'commander';
import { printCheckpoint, printKey } from '../audit/checkpoint';
import { explain } from '../audit/explain';
import { exportLog } from '../audit/export';
import { printFigures } from '../audit/figures';
import { forecasts } from '../audit/forecasts';
import { printNames } from '../audit/names';
import { prove } from '../audit/prove';
import { replay } from '../audit/replay';
import { verify } from '../audit/verify';
import { dataDirectory } from '../options';

const logHelp = 'an export, the archive of an association, or the data directory of an installation';
const momentHelp = 'a time, a date for its first moment in UTC, or an event’s number; without it, now';

/**
 * `jointly audit …` lets auditors check a log without trusting its operator, and lets the operator give them what they
 * need.
 */
export const auditCommand = (): Command =>
  new Command('audit')
    .description('export, verify, prove and explain a log')
    .addCommand(
      new Command('key')
        .description('print the public key of the log, for people who check it')
        .addOption(dataDirectory())
        .action(printKey),
    )
    .addCommand(
      new Command('checkpoint')
        .description('print a signed checkpoint, for somebody else to keep')
        .argument('<association>', 'its id')
        .addOption(dataDirectory())
        .action(printCheckpoint),
    )
    .addCommand(
      new Command('export')
        .description('write an association’s log as lines of JSON; add only new events to an existing file')
        .argument('<association>', 'its id')
        .option('--to <file>', 'the file to write; without it, standard output')
        .option('--permit <auditor>', 'only what this person may see; of other events, only the position')
        .option('--names', 'with the keys to the names of enterprises and people, which are encrypted in the log')
        .addOption(dataDirectory())
        .action(exportLog),
    )
    .addCommand(
      new Command('verify')
        .description('check everything that can be checked; the exit code is 2 if something is wrong')
        .argument('<log>', `${logHelp}, or a proof`)
        .option('--key <key>', 'the public key of the log, or a file with it')
        .option(
          '--checkpoint <checkpoint...>',
          'a checkpoint that somebody else kept: a file, or the short form from paper',
          [],
        )
        .option('--permit <auditor>', 'the id of the auditor: nothing that their permit covers may be hidden')
        .option('--evidence <folder>', 'a folder with papers, to compare with those that events name')
        .option('--json', 'print one line of JSON')
        .action(verify),
    )
    .addCommand(
      new Command('prove')
        .description(
          'write a proof that an event is in the log, or that the log has only grown; it shows no other event',
        )
        .argument('<log>', logHelp)
        .argument(
          '<event>',
          'an event by its id, or by association and number, such as reop/615; or the file of a kept checkpoint',
        )
        .option('--to <file>', 'where to', 'event.tlog-proof')
        .action(prove),
    )
    .addCommand(figuresCommand())
    .addCommand(
      new Command('explain')
        .description('explain an enterprise’s savings, or another figure, with the events that it follows from')
        .argument('<log>', logHelp)
        .argument('<enterprise>', 'the enterprise’s id, or its name if the export has names')
        .addOption(
          new Option('--figure <figure>', 'the figure')
            .choices(['savings', 'participation', 'reliability', 'balance'])
            .default('savings'),
        )
        .option('--to <moment>', momentHelp)
        .option('--json', 'print one line of JSON')
        .action(explain),
    )
    .addCommand(
      new Command('forecasts')
        .description('compare the reliability that members had with how they kept their commitments afterwards')
        .argument('<log>', logHelp)
        .option('--to <moment>', momentHelp)
        .option('--json', 'print one line of JSON for each association')
        .action(forecasts),
    )
    .addCommand(
      new Command('replay')
        .description('print what was known of a purchase, an account or anything else at a moment')
        .argument('<log>', logHelp)
        .argument('<thing>', 'its id, or the name of its stream')
        .option('--to <moment>', momentHelp)
        .action(replay),
    )
    .addCommand(
      new Command('names')
        .description('print the id and the name of each enterprise, person and supplier')
        .argument('<log>', logHelp)
        .action(printNames),
    );

const figuresCommand = (): Command =>
  new Command('figures')
    .description('print tables of savings, participation and reliability, for any day')
    .argument('<log>', logHelp)
    .option('--on <day>', 'the day at whose end they stood, such as 2026-03-31; without it, the log’s last day')
    .option('--compare <day>', 'another day: print both side by side, with what changed')
    .addOption(new Option('--months', 'print them for the end of each month').conflicts(['on', 'compare']))
    .option('--member <member>', 'only this member, by its name or id, with each commitment and its entries')
    .addOption(new Option('--action <action>', 'only this joint action, by its title or id').conflicts('member'))
    .addOption(
      new Option(
        '--entry <number...>',
        'print these entries instead, with who approved them and their papers',
      ).conflicts(['on', 'compare', 'months', 'member', 'action']),
    )
    .option('--association <id>', 'the association, if the log has several')
    .option('--csv <folder>', 'save each table as a CSV file in this folder, instead of printing it')
    .action(printFigures);
