import { CommandHandler, type ICommandHandler } from '@nestjs/cqrs';
import { Inject } from '@nestjs/common';
import { Mutex } from 'es-toolkit';
import { LRUCache } from 'lru-cache';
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
  private readonly locksByAssociation = new LRUCache<string, Mutex>({ max: 1_000, memoMethod: () => new Mutex() });

  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /** @throws UnknownCommand if no aggregate declares its type, and the errors of the executor */
  execute({ request }: DomainCommand): Promise<Outcome> {
    const opensSuggestion = 'suggestionId' in request.data && !request.type.includes('Suggestion');
    return opensSuggestion ? this.openInTurn(request) : this.installation.carryOut(request);
  }

  /**
   * A suggestion learns of its joint action by a consequence. A second opening waits for that, and is then decided on
   * the latest state, which refuses it.
   */
  private async openInTurn(request: CommandRequest): Promise<Outcome> {
    const lock = this.locksByAssociation.memo(request.association);
    await lock.acquire();
    try {
      return await this.installation.carryOut({ ...request, asOf: undefined });
    } finally {
      lock.release();
    }
  }
}
