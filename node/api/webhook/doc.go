// Package webhook notifies a partner's API client of changes to its referrals, through an event feed with a
// cursor and through signed webhooks.
//
// No room raises an event. look.go compares what each program can read, partnerintake.PartnerService.NewsFor, with the events that
// there are. News without an event gets one, and an event whose news can be read no more is deleted in silence: an
// event about that would tell a partner who was away that there had been something to hide. The feed and the sender
// ask again before an event leaves. So consent, secrecy and erasure hold here without a line of their own.
//
// An event's id is a digest of its news, so it is the same after a crash and after a restore. Its place in the feed is
// a time and no count, so no gap tells of one that was deleted.
//
// send.go has the tries, line.go the way out with its guard, feed.go the API, and head.go the head's use cases.
package webhook
