package letter

import (
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// Keepers look after the letters about a handoff that came before its case. Each has a key of its own.
func (svc *Service) Keepers() []room.Keeper {
	return []room.Keeper{{Table: table.Letters, Mend: svc.DropOldWords, Search: room.Each(table.LetterCards, func(_ casework.Tx, k CardRow, r *room.Row) error {
		if k.Owner == r.ID {
			r.Links, r.Key = []string{string(k.Handoff)}, k.Owner
		}
		return nil
	})}}
}
