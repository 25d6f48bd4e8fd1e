"""A Flower app for hospitals that run Cloister, optionally together with clients that use PyTorch and PEFT."""
