// Package partnerapp manages the API clients of partners: the scopes and purpose that the head approved, their
// tokens, and the log of what each received. A partner has at most one [App].
//
// [Service.Admit] turns a token into a [Caller]. Its Agent calls the same use cases of partnerintake.PartnerService as a
// person at that partner, so it hears no more than they do, and its reads are in the audit trail:
//
//	desk.HandIn(ctx, c.Agent, delivery)  // a referral under the partner's number; twice counts once
//	desk.Get(ctx, c.Agent, id)           // c.Agent.IDOf(number) is the id of what it handed in
//	desk.Day(ctx, c.Agent, query)        // all that its partner has sent
//	desk.Receive(ctx, c.Agent, message)
//	desk.Withdraw(ctx, c.Agent, id)
//
// Whoever calls a program by itself asks [Service.Callers] each time whom it may call.
//
// A token ends with its day, with the switch, and with the partner. After a restore it waits for the
// review, and one that was revoked stays so. The feature knows nothing of HTTP: see package apigateway.
package partnerapp
