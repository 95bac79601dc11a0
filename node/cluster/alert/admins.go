package alert

import (
	"context"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// An AbsentAdmin looks after a server that this node backs up. A server that is down cannot alert its own admin.
type AbsentAdmin struct {
	Mail     string
	Language domain.Language
	Ward     Ward
}

// absentPrefix begins the key under which such an admin is remembered. No account has such an id.
const absentPrefix = "admin of "

func isAbsentAdmin(user domain.UserID) bool { return strings.HasPrefix(string(user), absentPrefix) }

// tellAbsentAdmins adds their addresses to those of the round. They get no test message: their own node has sent one.
func (s *Sender) tellAbsentAdmins(ctx context.Context, addresses map[domain.UserID]string) {
	if !s.way.Mail || s.AbsentAdmins == nil {
		return
	}
	for _, admin := range s.AbsentAdmins() {
		if !access.IsMailAddress(admin.Mail) {
			continue
		}
		user := domain.UserID(absentPrefix + admin.Ward.Key + " " + admin.Mail)
		addresses[user] = admin.Mail
		r := s.told[user]
		r.To = admin.Mail
		to := access.AlertRecipient{Actor: domain.Actor{User: user}, Language: domain.Indonesian}
		if admin.Language == domain.English { // another node has said so, and may say anything
			to.Language = domain.English
		}
		s.tellOfWards(ctx, to, &r, []Ward{admin.Ward})
	}
	for user, r := range s.told { // just after a start this node knows no admins, and must not forget whom it has told
		if isAbsentAdmin(user) && len(r.Ill) > 0 && domain.Since(s.cfg.Clock(), r.IllAt) < absentRemembered {
			addresses[user] = r.To
		}
	}
}
