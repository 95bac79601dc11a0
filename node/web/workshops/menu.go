package workshops

import (
	"context"

	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/workshop"
)

// ForMenu is the workshop as the frame of the pages asks it.
func ForMenu(service *workshop.Service) web.Workshop { return menuSource{service} }

type menuSource struct{ service *workshop.Service }

func (m menuSource) MakesAnything(ctx context.Context, by casework.Actor) bool {
	promises, err := m.service.Promises(ctx, by)
	return err == nil && len(promises.Items) > 0
}
