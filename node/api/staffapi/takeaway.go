package staffapi

import "serasi/node/domain/data/paging"

// takeAway answers with a whole list as CSV. Its route needs the option streams.
func (c call) takeAway(t paging.Table, err error) (download, error) {
	if err != nil {
		return download{}, err
	}
	return sendFile(c.route.api.cfg.Imports.TakeAway(c, c.by, t))
}
