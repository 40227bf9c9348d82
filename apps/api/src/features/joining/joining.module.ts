import { Module } from '@nestjs/common';
import { directory, proposals } from '@jointly/read-models';
import { collectFields } from '../../core/fields/define-field';
import { RegisterTasks } from '../joint-actions/to-do.queries';
import { Asking } from './asking.service';
import { JoinRequests } from './join-requests.service';
import * as linkFields from './link.fields';
import { matchJoinRequests } from './match.mutations';
import * as requestsFields from './requests.fields';
import { findRequestsToAnswer } from './tasks';

/**
 * Lets people join by an invitation link. A person opens the link and types their name and firm. A coordinator matches
 * this request with a member, and a second officer approves it with the four digits that the person was shown.
 */
@Module({
  providers: [Asking, JoinRequests, matchJoinRequests, ...collectFields(linkFields, requestsFields)],
  exports: [Asking, JoinRequests],
})
@RegisterTasks([directory, proposals], findRequestsToAnswer)
export class JoiningModule {}
