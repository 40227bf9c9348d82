// `jointly doctor`. It is a program of the server, so that it reads the settings with the server's code.
import { Command } from 'commander';
import { report } from '@jointly/terminal';
import { examine } from './examine';
import { formatFinding } from './finding';

async function run({ sendTo = [], dataDir }: { sendTo?: string[]; dataDir?: string }): Promise<void> {
  const environment = { ...process.env, ...(dataDir && { JOINTLY_DATA_DIR: dataDir }) };
  for await (const [subject, finding] of examine(environment, sendTo)) {
    process.stdout.write(`${formatFinding(subject, finding)}\n`);
    if (finding.level === 'failure') process.exitCode = 1;
  }
}

void new Command('jointly doctor')
  .description('Checks the installation, and says what to mend. It changes nothing, and ends with 1 after a failure.')
  .option(
    '--send-to <recipient...>',
    'also send a test message to an e-mail address, or a number such as +251911223344',
  )
  .option('--data-dir <directory>', 'the data directory of the installation, in place of JOINTLY_DATA_DIR')
  .action(run)
  .parseAsync()
  .catch(report)
  // Connections to the mail server, or to a silent host, would keep the process alive.
  .finally(() => process.stdout.write('', () => process.exit()));
