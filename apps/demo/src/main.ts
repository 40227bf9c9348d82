import { Command, InvalidArgumentError, Option } from 'commander';
import { report } from '@jointly/terminal';
import { demo, type DemoOptions } from './demo';

/** `npm run demo` starts here. */
const program = new Command('demo')
  .description('start a server with the stories of several associations on it, in a temporary directory')
  .option('--json', 'print one line of JSON when it is ready: url, tokens, query, variables', false)
  .addOption(
    new Option('--port <number>', 'the port to listen on (default: 4000, or any that is free)')
      .env('JOINTLY_PORT')
      .argParser(portNumber),
  )
  .option('--page-port <number>', 'the port of the start page (default: any that is free)', portNumber)
  .action((options: DemoOptions) => demo(options));

function portNumber(text: string): number {
  if (!/^\d{1,5}$/.test(text) || Number(text) > 65_535) throw new InvalidArgumentError('Give a port, such as 4000.');
  return Number(text);
}

// The start page and an interrupted story would keep the process alive.
void program
  .parseAsync()
  .catch(report)
  .finally(() => process.exit());
