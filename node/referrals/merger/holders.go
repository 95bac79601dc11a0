package merger

import (
	"crypto/sha256"
	"fmt"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// holdersFor lists who got something of a case from this balai, as the successor will store them. The successor
// reaches each by letter: another balai looks for its copy only when the balai that gave it asks.
func (s *Service) holdersFor(successor domain.BalaiCode) func(domain.Tx, domain.Case) ([]feature.Holding, error) {
	return func(tx domain.Tx, c domain.Case) ([]feature.Holding, error) {
		all, err := s.cfg.Holders(tx, c)
		if err != nil {
			return nil, err
		}
		var list []feature.Holding
		for _, h := range all {
			isBalai := h.Partner == ""
			// The ledger lists who had the file, and a tracing contact ends with the handover.
			if h.Way == feature.TheFile || h.Recalls || isBalai && h.Holder == successor {
				continue
			}
			if isBalai {
				h.Partner = s.cfg.BalaiName(h.Holder)
			}
			if h.GivenBy == "" {
				h.GivenBy, h.FormerCode, h.Holder = s.cfg.Balai, h.Holder, inheritedCode(s.cfg.Balai, h.Holder)
			}
			list = append(list, h)
		}
		return list, nil
	}
}

// inheritedCode keeps a partner apart from the successor's own, because each balai numbers its partners itself.
func inheritedCode(merged, code domain.BalaiCode) domain.BalaiCode {
	sum := sha256.Sum256([]byte(merged + "/" + code))
	return domain.BalaiCode(fmt.Sprintf("G%X", sum[:4])[:8])
}
