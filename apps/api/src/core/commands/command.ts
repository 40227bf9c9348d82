import { CommandHandler, type ICommandHandler } from '@nestjs/cqrs';
import { Inject } from '@nestjs/common';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import type { Installation } from '@jointly/installation';
import { INSTALLATION } from '../installation/tokens';

/** A command on Nest's command bus. */
export class DomainCommand {
  constructor(readonly request: CommandRequest) {}
}

/** Handles all commands: decides, records, and waits for the consequences. */
@CommandHandler(DomainCommand)
export class DomainCommandHandler implements ICommandHandler<DomainCommand, Outcome> {
  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /** @throws UnknownCommand if no aggregate declares its type, and the errors of the executor */
  execute({ request }: DomainCommand): Promise<Outcome> {
    return this.installation.carryOut(request);
  }
}
