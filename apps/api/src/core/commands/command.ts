import { CommandHandler, type ICommandHandler } from '@nestjs/cqrs';
import type { CommandRequest, Outcome } from '@jointly/event-store';

/** A command on Nest's command bus. */
export class DomainCommand {
  constructor(readonly request: CommandRequest) {}
}

/** Handles all commands: decides, records, and waits for the consequences. */
@CommandHandler(DomainCommand)
export class DomainCommandHandler implements ICommandHandler<DomainCommand, Outcome> {
  constructor(private readonly carryOut: (request: CommandRequest) => Promise<Outcome>) {}

  /** @throws UnknownCommand if no aggregate declares its type, and the errors of the executor */
  execute({ request }: DomainCommand): Promise<Outcome> {
    return this.carryOut(request);
  }
}
