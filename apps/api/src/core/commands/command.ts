import { CommandHandler, type ICommandHandler } from '@nestjs/cqrs';
import { Inject } from '@nestjs/common';
import type { CommandRequest, Outcome } from '@jointly/event-store';
import type { Installation } from '@jointly/installation';
import { INSTALLATION } from '../installation/tokens';

/** Carries any command of the domain over Nest's CommandBus. `request.type` says which command it is. */
export class DomainCommand {
  constructor(readonly request: CommandRequest) {}
}

/**
 * The one handler for all commands. The rules of a command are pure functions in libs/domain, so the steps are always
 * the same: the installation decides the command, records its events, and waits for their consequences.
 */
@CommandHandler(DomainCommand)
export class DomainCommandHandler implements ICommandHandler<DomainCommand, Outcome> {
  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /** @throws UnknownCommand if no aggregate declares its type, and the errors of the executor */
  execute({ request }: DomainCommand): Promise<Outcome> {
    return this.installation.carryOut(request);
  }
}
