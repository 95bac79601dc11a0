package letter

import (
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// tableHooks look after the letters about a handoff that came before its case. Each has a key of its own.
func (svc *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{Table: table.Letters,
		Search: feature.Each(LetterCardsTable, func(_ domain.Tx, k CardRow, r *feature.Row) error {
			if k.Owner == r.ID {
				r.Links, r.Key = []string{string(k.Handoff)}, k.Owner
			}
			return nil
		})}}
}
