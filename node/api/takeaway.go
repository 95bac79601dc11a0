package api

import "serasi/node/casework/listing"

// takeAway answers with a whole list as CSV. Its route needs the option streams.
func (c call) takeAway(t listing.Table, err error) (download, error) {
	if err != nil {
		return download{}, err
	}
	return sendFile(c.route.api.cfg.Imports.TakeAway(c, c.by, t))
}
