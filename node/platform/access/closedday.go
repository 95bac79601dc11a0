package access

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
)

// TellOfClosedDay gives a NoticeClosed to some accounts and to all with one of the roles, or to the
// kepala balai if none of them is there. Telling again of the same page and day adds no second notice.
func TellOfClosedDay(tx domain.Tx, now time.Time, n Notice, users []domain.UserID, roles ...domain.Role) error {
	to, err := activeAccounts(tx, func(row account) bool {
		return slices.Contains(users, row.ID) || slices.ContainsFunc(row.Roles, func(r domain.Role) bool { return slices.Contains(roles, r) })
	})
	if err == nil && to == nil {
		to, err = activeAccounts(tx, func(row account) bool { return slices.Contains(row.Roles, domain.Head) })
	}
	matter := sha256.Sum256([]byte(string(n.Day) + n.About + string(n.Case)))
	n.Kind, n.At, n.ID = NoticeClosed, now.UTC(), fmt.Sprintf("%012x%.10x", now.Truncate(24*time.Hour).UnixMilli(), matter[:])
	for _, n.To = range to {
		if err := NoticesTable.Put(tx, domain.NodeOwner, noticeRow(n), n); err != nil {
			return fmt.Errorf("notice: %w", err)
		}
	}
	return err
}
